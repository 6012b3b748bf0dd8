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
