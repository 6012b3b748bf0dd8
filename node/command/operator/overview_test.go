package operator

import (
	"bytes"
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"coffer/http/admin"
	"coffer/http/api"
	"coffer/node/command/help"
	"coffer/store"
)

func TestTheVerdictSaysWhatWaitsForAnUpgrade(t *testing.T) {
	for version, want := range map[uint32]string{
		5: "This node serves nothing until the upgrade is finalized.",
		6: "The cluster serves, but some safety checks are off until the upgrade is finalized.",
	} {
		overview := admin.Overview{
			Node: admin.Status{Leader: "a", MachineVersion: version}, Members: []admin.Member{{Voter: true, Reachable: true}},
			Findings: []admin.Finding{{Name: admin.UpgradeFinding}},
		}
		if got := verdict(&overview); got != want {
			t.Errorf("at version %d the verdict is %q, want %q", version, got, want)
		}
	}
}

func TestStatusSaysThatNeitherFileIsScrubbedYet(t *testing.T) {
	var sent, screen bytes.Buffer
	var received admin.Overview
	err := PrintAsAPI(&sent, admin.Overview{Time: api.Time(store.Day), Scrubs: &admin.Scrubs{}})
	err = errors.Join(err, json.Unmarshal(sent.Bytes(), &received), PrintOverview(&screen, &received, help.Completer{}))
	want := "state.db not verified since the start; raft.db not verified since the start"
	if err != nil || !strings.Contains(screen.String(), want) {
		t.Errorf("%v:\n%s", err, &screen)
	}
}
