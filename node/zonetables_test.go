package node

import (
	"os"
	"path/filepath"
	"testing"
)

func TestACheckWarnsOfAZoneThatTheMachineLacks(t *testing.T) {
	tables := t.TempDir()
	if err := os.WriteFile(filepath.Join(tables, "Japan"), []byte("TZif"), 0o600); err != nil {
		t.Fatal(err)
	}
	for zone, warns := range map[string]bool{"": false, "UTC": false, "Japan": false, "America/Vancouver": true} {
		var r Review
		r.findZoneTables(zone, []string{t.TempDir(), tables})
		if got := len(r.Lacks) > 0; got != warns {
			t.Errorf("the zone %q gives %q", zone, r.Lacks)
		}
	}
}
