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
			mustRun(t, "ledger", "create", l.Name, "--data-dir", n.Dir)
			said := mustRun(t, "ledger", "key", "create", l.Name, "--scope", "read,write,bank,payout", "--data-dir", n.Dir)
			p.Variables = append(p.Variables, "URL=http://"+n.HTTP, "KEY="+regexp.MustCompile(`(?m)^ck_\S+`).FindString(said))
			const want = "DE\n3\nsubmitted -\nsettled -\nreturned AC04\nfailed AC01\n-900\n"
			if got := p.Shell(t, l.Run); got != want {
				t.Errorf("it prints\n%swant\n%s", got, want)
			}
		})
	}
}
