package operator

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"coffer/http/admin"
	"coffer/http/api"
	"coffer/node/command/help"
	"coffer/node/datadir"
	"coffer/store"
)

func TestAllIsNotCalledWellWhileANodeWithoutAVoteIsSilent(t *testing.T) {
	for answers, want := range map[bool]string{true: "All is well.", false: "without a vote does not answer."} {
		overview := admin.Overview{Well: true, Members: make([]admin.Member, 2)}
		overview.Members[0].Voter = true
		overview.Members[0].Reachable = true
		overview.Members[1].Reachable = answers
		if got := verdict(&overview); !strings.HasSuffix(got, want) {
			t.Errorf("the verdict is %q, want %q", got, want)
		}
	}
}

func TestStatusTellsWhatANodeOfRelease03Knows(t *testing.T) {
	answers := map[string]string{
		"/admin/v1/status":  `{"nodeId":"a","leader":"a","newestMachineVersion":3}`,
		"/admin/v1/cluster": `{"members":[{"id":"a","voter":true,"reachable":true}]}`,
		"/admin/v1/alarms":  `{"alarms":[]}`,
	}
	t.Chdir(t.TempDir()) // The path of a socket must be short.
	socket, err := net.Listen("unix", datadir.AdminSocket)
	if err != nil {
		t.Fatal(err)
	}
	server := &httptest.Server{Listener: socket, Config: &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if answers[r.URL.Path] == "" {
			w.WriteHeader(http.StatusNotFound)
		}
		_, _ = io.WriteString(w, cmp.Or(answers[r.URL.Path], `{"code":"not_found","title":"There is no such object."}`))
	})}}
	server.Start()
	defer server.Close()
	overview, err := NewOperator(".").Overview(t.Context(), ".")
	var screen strings.Builder
	err = errors.Join(err, PrintOverview(&screen, &overview, help.Completer{}))
	if err != nil || overview.Well || !overview.Tolerated || !strings.Contains(screen.String(), "PROBLEM a: The node runs an older release") {
		t.Errorf("%v:\n%s", err, &screen)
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
