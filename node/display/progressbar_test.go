package display

import (
	"strings"
	"testing"
	"time"
)

// TestTheBarMovesByItself draws a check that has nothing to tell.
func TestTheBarMovesByItself(t *testing.T) {
	b := &progressBar{check: "pages"}
	first, second := b.line(time.Second), b.line(2*time.Second)
	if first == second || !strings.HasPrefix(second, "pages") {
		t.Errorf("%q, then %q", first, second)
	}
}
