package repair

import (
	"os"
	"testing"
	"time"

	"coffer/node/datadir"
)

func TestEvidenceIsDeletedAfterSevenDays(t *testing.T) {
	repaired := time.Date(2027, 2, 17, 12, 0, 0, 0, time.UTC)
	k := Keeper{Dir: &datadir.DataDir{Path: t.TempDir()}, records: []Record{{At: repaired}}}
	for _, name := range []string{"state.db", "state.db.damaged", "raft.db.damaged"} {
		err := os.WriteFile(k.Dir.File(name), nil, 0o600)
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range []struct{ days, files int }{{6, 3}, {8, 1}} {
		err := k.dropEvidence(repaired.AddDate(0, 0, c.days))
		left, _ := os.ReadDir(k.Dir.Path) // Too few files fail the test.
		if err != nil || len(left) != c.files || !k.Dir.Has("state.db") {
			t.Errorf("after %d days there are %v: %v", c.days, left, err)
		}
	}
}
