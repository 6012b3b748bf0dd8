package collector

import (
	"runtime/debug"
	"testing"
)

func TestTheUsualShareReturnsWithTheLastCaller(t *testing.T) {
	defer debug.SetGCPercent(debug.SetGCPercent(400))
	first, second := Hurry(), Hurry()
	first()
	if got := debug.SetGCPercent(share); got != share {
		t.Errorf("the share is %d while a caller is left", got)
	}
	second()
	if got := debug.SetGCPercent(400); got != 400 {
		t.Errorf("the share is %d afterwards", got)
	}
}
