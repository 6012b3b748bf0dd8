package node

import (
	"encoding/json"
	"errors"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"coffer/fsm"
	coffer "coffer/http"
	"coffer/http/admin"
	"coffer/node/command/operator"
	"coffer/node/keystore"
	"coffer/node/membership"
)

// healthyFollower is a follower against which nothing speaks.
func healthyFollower() readiness {
	return readiness{node: "b", leader: "a", heard: true, silence: time.Second, heartbeat: time.Second, probed: true, behind: maxBehind, clock: membership.MaxClock - 1}
}

// TestReadinessOfEachRole goes through every reason and says for which roles it
// counts.
func TestReadinessOfEachRole(t *testing.T) {
	const usual, leading, stale = coffer.RoleAny, coffer.RoleLeader, coffer.RoleStaleRead
	alarm := func(kind, node string) func(*readiness) {
		return func(v *readiness) { v.alarms = append(v.alarms, fsm.Alarm{Kind: kind, Node: node}) }
	}
	lead := func(v *readiness) { v.leads, v.prepared, v.leader = true, true, v.node }
	for name, c := range map[string]struct {
		change func(*readiness)
		reason string
		counts []coffer.Role // for which it must be a reason, and for no other
	}{
		"well":              {func(*readiness) {}, "is not the leader", []coffer.Role{leading}},
		"leads":             {lead, "", nil},
		"has not begun":     {func(v *readiness) { lead(v); v.prepared = false }, "still taking over", []coffer.Role{usual, leading}},
		"drains":            {func(v *readiness) { lead(v); v.draining = true }, "draining", []coffer.Role{usual, leading, stale}},
		"broken":            {func(v *readiness) { lead(v); v.broken = errors.New("disk") }, "stopped: disk", []coffer.Role{usual, leading, stale}},
		"nobody leads":      {func(v *readiness) { v.leader = "" }, "no leader", []coffer.Role{usual, leading}},
		"silence":           {func(v *readiness) { v.silence = 3*time.Second + 1 }, "silent for 3s", []coffer.Role{usual, leading, stale}},
		"nobody heard":      {func(v *readiness) { v.heard, v.silence = false, 1<<62 }, "no leader has contacted this node yet", []coffer.Role{usual, leading, stale}},
		"silence of itself": {func(v *readiness) { lead(v); v.silence = time.Hour }, "", nil},
		"no look":           {func(v *readiness) { v.probed = false }, "does not know yet how far", []coffer.Role{usual, leading, stale}},
		"behind":            {func(v *readiness) { v.behind++ }, "1001 entries behind", []coffer.Role{usual, leading, stale}},
		"just started":      {func(v *readiness) { v.starting, v.behind = true, 1 }, "catching up", []coffer.Role{usual, leading}},
		"a fast clock":      {func(v *readiness) { lead(v); v.clock = membership.MaxClock }, "clock differs by 500ms", []coffer.Role{usual, leading}},
		"a slow clock":      {func(v *readiness) { lead(v); v.clock = -membership.MaxClock }, "clock differs by -500ms", []coffer.Role{usual, leading}},
		"no space":          {func(v *readiness) { lead(v); alarm(fsm.NoSpace, "c")(v) }, "alarm no_space of node c", []coffer.Role{usual, leading}},
		"another diverged":  {func(v *readiness) { lead(v); alarm(fsm.Diverged, "c")(v) }, "alarm diverged of node c", []coffer.Role{usual, leading}},
		"diverged":          {func(v *readiness) { lead(v); alarm(fsm.Diverged, "b")(v) }, "alarm diverged of node b", []coffer.Role{usual, leading, stale}},
		"rolled back":       {func(v *readiness) { lead(v); alarm(fsm.RolledBack, "b")(v) }, "alarm rolled_back of node b", []coffer.Role{usual, leading, stale}},
		"a peer's clock":    {func(v *readiness) { lead(v); alarm(fsm.ClockSkew, "c")(v) }, "", nil},
		"its clock":         {func(v *readiness) { lead(v); alarm(fsm.ClockSkew, "b")(v) }, "alarm clock_skew of node b", []coffer.Role{usual, leading}},
	} {
		v := healthyFollower()
		c.change(&v)
		for _, role := range []coffer.Role{usual, leading, stale} {
			reasons := slices.DeleteFunc(v.reasons(role), func(reason string) bool {
				return name != "well" && role == leading && reason == "this node is not the leader"
			})
			if !slices.Contains(c.counts, role) {
				if len(reasons) > 0 {
					t.Errorf("%s: not ready for %q: %v", name, role, reasons)
				}
			} else if len(reasons) != 1 || !strings.Contains(reasons[0], c.reason) {
				t.Errorf("%s: for %q the reasons are %q, want %q", name, role, reasons, c.reason)
			}
		}
	}
}

// readyStatus asks the public listener of a node.
func readyStatus(t *testing.T, h *hosted, query string) (status int, reasons []string) {
	t.Helper()
	response, err := http.Get(h.URL() + "/readyz" + query)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	var body struct{ Reasons []string }
	if err := json.NewDecoder(response.Body).Decode(&body); err != nil {
		t.Fatal(err)
	}
	return response.StatusCode, body.Reasons
}

// wantReadiness waits for a status of /readyz with a reason, "" for none.
func wantReadiness(t *testing.T, h *hosted, query string, want int, reason string) {
	t.Helper()
	eventually(t, "/readyz"+query+" of "+h.dir.Identity.NodeID+" says "+reason, func() bool {
		status, reasons := readyStatus(t, h, query)
		return status == want && strings.Contains(strings.Join(reasons, "; "), reason)
	})
}

// TestReadinessOfACluster lets a node join far behind, which must not be ready
// before it has caught up, and then asks leader and follower in each role.
func TestReadinessOfACluster(t *testing.T) {
	t.Parallel()
	root, address := t.TempDir(), freeAddress(t)
	first, second := filepath.Join(root, "a"), filepath.Join(root, "b")
	if _, err := initAs(InitFlags{DataDir: first}, "a"); err != nil {
		t.Fatal(err)
	}
	leader := hostPeer(t, first, address)
	defer leader.end(t)
	var all sync.WaitGroup
	for range 50 {
		all.Go(func() {
			for range 2 * maxBehind / 50 {
				if _, err := fsm.Assert.Submit(leader.self(t.Context()), leader, fsm.Assertion{}); err != nil {
					t.Error(err)
				}
			}
		})
	}
	all.Wait()
	far := leader.cluster.Status().Commit
	c := operators{t, operator.NewOperator(first)}
	var made admin.TokenMade
	if err := json.Unmarshal(c.done("POST", "/admin/v1/tokens", `{"seconds":60}`), &made); err != nil {
		t.Fatal(err)
	}
	own := freeAddress(t)
	if _, err := Join(t.Context(), JoinFlags{DataDir: second, Token: made.Token, Peer: address, Advertise: own, NodeID: "b"}); err != nil {
		t.Fatal(err)
	}
	follower := mustHost(t, second, func(c *Config) { c.Cluster, c.Secrets = own, keystore.Secrets{} })
	defer follower.end(t)
	eventually(t, "the follower is ready", func() bool { return len(follower.Reasons(coffer.RoleStaleRead)) == 0 })
	if at := follower.machine.Applied(); at+maxBehind < far {
		t.Errorf("the follower is ready at entry %d, the leader has committed %d", at, far)
	}
	askRoles(t, c, leader, follower)
}

// askRoles asks a leader and a follower in each role, without an alarm and with.
func askRoles(t *testing.T, c operators, leader, follower *hosted) {
	t.Helper()
	for _, query := range []string{"?role=follower", "?role=leader&role=leader", "?role=Leader"} {
		wantReadiness(t, leader, query, http.StatusBadRequest, "role must be")
	}
	for _, query := range []string{"", "?role=leader", "?role=stale-read"} {
		wantReadiness(t, leader, query, http.StatusOK, "")
	}
	wantReadiness(t, follower, "", http.StatusOK, "")
	wantReadiness(t, follower, "?role=stale-read", http.StatusOK, "")
	wantReadiness(t, follower, "?role=leader", http.StatusServiceUnavailable, "is not the leader")
	// A node whose disk has room ends its own alarm at any moment, so this one names a node that does not run.
	alarm := fsm.AlarmChange{Kind: fsm.NoSpace, Node: "c", Reason: "a test"}
	if _, err := fsm.RaiseAlarm.Submit(leader.self(t.Context()), leader, alarm); err != nil {
		t.Fatal(err)
	}
	wantReadiness(t, follower, "", http.StatusServiceUnavailable, "alarm no_space of node c")
	wantReadiness(t, follower, "?role=stale-read", http.StatusOK, "")
	c.done("POST", "/admin/v1/alarms/disarm", `{"kind":"no_space","node":"c"}`)
	wantReadiness(t, follower, "", http.StatusOK, "")
}
