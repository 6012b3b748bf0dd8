package datadir

import (
	"fmt"
	"strings"
	"testing"
)

func TestTheRefusalOfALostLogNamesTheRemedyOfAMemberAndOfASingleNode(t *testing.T) {
	d := &DataDir{Path: t.TempDir(), Identity: Identity{NodeID: "c", Started: true}}
	refusal := fmt.Sprint(d.CheckIdentity(""))
	for _, remedy := range []string{"coffer cluster add NEW=HOST:PORT --replaces c --recovery DIR", "coffer backup salvage"} {
		if !strings.Contains(refusal, remedy) {
			t.Errorf("the refusal does not name %q: %s", remedy, refusal)
		}
	}
}
