//go:build linux

package release

import (
	"path/filepath"
	"strconv"
	"strings"
	"testing"
)

func TestAnUpgradedLedgerKeepsItsGuardLevelWithoutAnAlarm(t *testing.T) {
	t.Parallel()
	const name = "COFFER_GUARD_LEVEL"
	eachFixture(t, siteDataFixture, func(t *testing.T, path string) {
		folder := filepath.Dir(path)
		n := serveSite(t, folder)
		n.program.refusal("settings", "set", name, "6")
		n.expectSaid("After finalizing the upgrade, set "+name+" to 6, to switch on ", "status")
		n.expectSaid(`"release": "0.6"`, "status", "--json")

		n.program.run("cluster", "finalize-upgrade")
		level := strconv.Itoa(int(versionOf(t, folder)))
		if got := strings.TrimSpace(n.said("settings", "get", name)); got != level {
			t.Errorf("the level is %q, and the release had %s", got, level)
		}
		n.expectSaid("Set "+name+" to 6, to switch on ", "status")
		if strings.Contains(n.said("alarm", "list"), name) {
			t.Errorf("level %s raises an alarm", level)
		}

		n.program.run("settings", "set", name, "6")
		n.program.refusal("settings", "reset", name) // The site is under dual control.
		if strings.Contains(n.said("status"), "Set "+name) {
			t.Error("the checklist still asks for level 6")
		}
	})
}
