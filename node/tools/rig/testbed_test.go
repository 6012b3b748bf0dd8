//go:build linux

package rig

import (
	"path/filepath"
	"regexp"
	"testing"
)

// The tests of node/dev use the client for Go.
func TestScriptsDirectTheTestClockAndTheTestBank(t *testing.T) {
	t.Parallel()
	n := newCluster(t).add(0, nil)
	n.Port = ""
	n.known = ""
	n.Start()
	for _, l := range []Language{TypeScript, Python} {
		t.Run(l.Name, func(t *testing.T) {
			p := InstallProgram(t, l, filepath.Join(checkout, "testdata", "testbed", l.Name))
			keyOfNew := func(ledger string) string {
				mustRun(t, "ledger", "create", ledger, "--data-dir", n.Dir)
				said := mustRun(t, "ledger", "key", "create", ledger, "--scope", "read,write,bank,payout", "--data-dir", n.Dir)
				return regexp.MustCompile(`(?m)^ck_\S+`).FindString(said)
			}
			p.Variables = append(p.Variables, "URL=http://"+n.HTTP, "KEY="+keyOfNew(l.Name), "US_KEY="+keyOfNew(l.Name+"-us"))
			const want = "DE\n3\nsubmitted -\nsettled -\nreturned AC04\nfailed AC01\n-900\nsame_day 123456780000001 7700999\n" +
				"new\nnew bob VA7700123\n3 new\nmain 300\nnew 101\n"
			if got := p.Shell(t, l.Run); got != want {
				t.Errorf("it prints\n%swant\n%s", got, want)
			}
		})
	}
}
