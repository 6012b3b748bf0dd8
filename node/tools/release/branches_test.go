package release

import (
	"os"
	"path/filepath"
	"testing"
)

// Each of these logs needs an old behaviour that the other logs of the releases do without.
func TestTheLogOfEachOldBehaviourLeadsWhereItLed(t *testing.T) {
	t.Parallel()
	eachFixture(t, "branches.tar.gz", func(t *testing.T, path string) {
		dir := unpack(t, path)
		logs, err := os.ReadDir(dir)
		if err != nil || len(logs) == 0 {
			t.Fatalf("%s has no logs: %v", path, err)
		}
		for _, log := range logs {
			t.Run(log.Name(), func(t *testing.T) {
				r := readRecording(t, filepath.Join(dir, log.Name()))
				if got := r.replay(t, len(r.logs)); got.state != r.state {
					t.Errorf("the log leads to\n%sit led to\n%s", got.state, r.state)
				}
			})
		}
	})
}
