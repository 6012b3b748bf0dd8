package collector

import (
	"runtime/debug"
	"testing"
)

func TestTheUsualShareReturnsWithTheLastCaller(t *testing.T) {
	defer debug.SetGCPercent(debug.SetGCPercent(400))
	first, second := LowerGCPercent(), LowerGCPercent()
	first()
	if got := debug.SetGCPercent(lowPercent); got != lowPercent {
		t.Errorf("the percentage is %d while a caller is left", got)
	}
	second()
	if got := debug.SetGCPercent(400); got != 400 {
		t.Errorf("the percentage is %d afterwards", got)
	}
}
