package testenv

import "testing"

func TestDeadlinesAreJudgedOnlyOnRequest(t *testing.T) {
	for _, c := range []struct {
		deadlines, faults string
		want              bool
	}{{"", "", false}, {"1", "", true}, {"", "1", true}} {
		t.Setenv("DEADLINES", c.deadlines)
		t.Setenv("FAULTS", c.faults)
		if Deadlines() != c.want {
			t.Errorf("the answer is wrong for %+v", c)
		}
	}
}
