//go:build linux

package release

import (
	"path/filepath"
	"strings"
	"testing"
)

func TestAnUpgradedLedgerKeepsGuardLevel4WithoutAnAlarm(t *testing.T) {
	t.Parallel()
	const name = "COFFER_GUARD_LEVEL"
	n := serveSite(t, filepath.Join(releases, "a5479d73"))
	n.program.refusal("settings", "set", name, "5")
	n.expectSaid("After finalizing, set "+name+" to 5.", "status")
	n.expectSaid(`"release": "0.5"`, "status", "--json")

	n.program.run("cluster", "finalize-upgrade")
	n.expectSaid("Set "+name+" to 5.", "status")
	if strings.Contains(n.said("alarm", "list"), name) {
		t.Error("level 4 raises an alarm")
	}

	n.program.run("settings", "set", name, "5")
	n.program.refusal("settings", "reset", name) // The site is under dual control.
	if strings.Contains(n.said("status"), "Set "+name) {
		t.Error("the checklist still asks for level 5")
	}
}
