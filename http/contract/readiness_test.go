package contract

import (
	"net/http"
	"strings"
	"testing"

	"coffer/fsm"
)

func TestReadinessFailsOnlyForWhatIsRequired(t *testing.T) {
	t.Parallel()
	n, itself := startAPI(t, nil), fsm.Actor{Kind: fsm.Node, ID: "test"}
	c := newClient(n.URL())
	t.Cleanup(c.close)
	under := func(kind string, status int, check string) {
		t.Helper()
		alarm := fsm.AlarmChange{Kind: kind, Node: "another"}
		submit(t, n, itself, fsm.RaiseAlarm, alarm)
		if r, err := c.do("GET", "/readiness", "", "", nil); r.status != status || !strings.Contains(string(r.body), check) {
			t.Errorf("under %s it answers %d %s %v", kind, r.status, r.body, err)
		}
		submit(t, n, itself, fsm.DisarmAlarm, alarm)
	}
	under(fsm.Diverged, http.StatusServiceUnavailable, `"raft","status":"fail"`)
	under(fsm.NoSpace, http.StatusOK, `"disk","status":"warn"`)
	const reload = "/api/v1/auth/readiness-policy/reload"
	must[any](t, c, "POST", reload, "", signPayload(reload, `{"body":{"version":1,"required":["disk"]}}`))
	under(fsm.NoSpace, http.StatusServiceUnavailable, `"disk","status":"fail"`)
}
