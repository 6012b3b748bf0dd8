package display

import "testing"

func TestAdviceIsNeverBrokenWithinACommand(t *testing.T) {
	got := WrapAdvice("The exports are paused. Run coffer payment resume --ledger shop, and then export again.", 30, 0, 2)
	want := "The exports are paused. Run\n  coffer payment resume --ledger shop,\n  and then export again.\n"
	if got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
