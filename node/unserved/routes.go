package unserved

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/store"
)

// monitoringPaths answer on both listeners whatever the state is.
var monitoringPaths = []string{"/livez", "/readyz", "/metrics"}

// operatorPaths, and the paths below them, are what an operator needs to look at a cluster, to change its members and
// settings, to back it up and to finalize its upgrade.
var operatorPaths = []string{
	"/admin/v1/status", "/admin/v1/overview", "/admin/v1/cluster", "/admin/v1/tokens", "/admin/v1/alarms", "/admin/v1/settings",
	"/admin/v1/backup", "/debug/pprof",
}

// approvalsPath has the requests that wait for a second operator.
const approvalsPath = "/admin/v1/approvals"

// maxDecisionBytes is far more than the body of a decision about an approval request needs.
const maxDecisionBytes = 4096

// Public guards the handler of the APIs and the console. While the barrier is closed, it answers with status 503.
func (b *Barrier) Public(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if b.IsOpen() || slices.Contains(monitoringPaths, r.URL.Path) || b.admits(r.Context()) {
			next.ServeHTTP(w, r)
			return
		}
		b.refuse(w, r, http.StatusServiceUnavailable)
	})
}

// Admin guards the handler of the admin socket. While the barrier is closed, it answers the routes that do business with
// status 409, because repeating the command would not help.
func (b *Barrier) Admin(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if b.IsOpen() || isForOperating(r) || b.admits(r.Context()) || b.decidesOnOperating(r) {
			next.ServeHTTP(w, r)
			return
		}
		b.refuse(w, r, http.StatusConflict)
	})
}

func isForOperating(r *http.Request) bool {
	isAtOrBelow := func(path string) bool { return r.URL.Path == path || strings.HasPrefix(r.URL.Path, path+"/") }
	readsApprovals := r.Method == http.MethodGet && isAtOrBelow(approvalsPath)
	return readsApprovals || slices.Contains(monitoringPaths, r.URL.Path) || slices.ContainsFunc(operatorPaths, isAtOrBelow)
}

// decidesOnOperating reports whether a request decides on an approval request that changes settings or the cluster. Under
// dual control, these changes need a second operator. Approving any other request would do business.
func (b *Barrier) decidesOnOperating(r *http.Request) bool {
	if !strings.HasPrefix(r.URL.Path, approvalsPath+"/") {
		return false
	}
	body, err := io.ReadAll(io.LimitReader(r.Body, maxDecisionBytes))
	r.Body = io.NopCloser(bytes.NewReader(body))
	var decision struct {
		ID store.ID `json:"id"`
	}
	if err != nil || json.Unmarshal(body, &decision) != nil {
		return false
	}
	v := b.Latest()
	defer v.Close()
	wish, _ := approval.Get(v, "", decision.ID)
	act := fsm.Request{Command: wish.Act.Command}
	return act.RunsTheCluster() || act.Command == settings.UpdateSettings.Name
}

// problem is the body of a refusal, in the form of RFC 9457.
type problem struct {
	Type   string `json:"type"`
	Title  string `json:"title"`
	Status int    `json:"status"`
	Code   string `json:"code"`
}

// refuse answers with the given status, unless the node has no state yet. A browser gets plain text.
func (b *Barrier) refuse(w http.ResponseWriter, r *http.Request, status int) {
	p := problem{Status: http.StatusServiceUnavailable, Code: api.CodeUnavailable, Title: "This node has not received its cluster's data yet, and nothing was changed. Try again in a moment."}
	if reason := b.Reason(); reason != "" {
		p = problem{Status: status, Code: api.CodeNotFinalized, Title: "This is not available yet, because " + reason + "."}
	}
	p.Type = api.ProblemType(p.Code)
	w.Header().Set("Cache-Control", "no-store")
	if strings.Contains(r.Header.Get("Accept"), "text/html") {
		http.Error(w, p.Title, p.Status)
		return
	}
	w.Header().Set("Content-Type", api.ProblemDetailsMedia)
	w.WriteHeader(p.Status)
	_ = json.NewEncoder(w).Encode(p) // A client that has left does not need the rest.
}
