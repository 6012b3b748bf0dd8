package contract

import (
	"net/http"
	"testing"

	"coffer/fsm/product/mypayverse/access"
	"coffer/http/api"
)

// walkPersonFactors sends the success of every route of MyPayVerse as an administrator with a
// password alone. Only the routes of one's own account may let that through.
func walkPersonFactors(t *testing.T, c *apiContract) {
	r := bareRoad(t, c, startAPI(t, map[string]string{"MYPAYVERSE_REQUIRE_MFA": "1"}))
	weak, walked := r.user(mypayverse, "admin").Header.Get("Authorization"), 0
	for _, e := range c.reached() {
		if e.surface.Name != mypayverse || !e.protected() || e.area.Prefix == "/api/auth" {
			continue
		}
		if e.route.Spec.Permission != (access.Session{}) {
			t.Errorf("%s is open to a password alone", e)
		}
		walked++
		request, body := r.requestOf(e, weak)
		appendsNothing(t, r.node, func() { r.refused(e, request, body, api.CodeWeakSession) })
	}
	if walked == 0 {
		t.Error("no route of MyPayVerse was tried")
	}
}

// requestOf is the success of an endpoint with another credential. It signs nobody up.
func (r *apiRoad) requestOf(e *endpoint, authorization string) (*http.Request, string) {
	sent := r.contract.good[e]
	request, err := http.NewRequestWithContext(r.t.Context(), e.route.Method, r.node.URL()+sent.path, nil)
	if err != nil {
		r.t.Fatal(err)
	}
	request.Header, request.Host = sent.header.Clone(), sent.header.Get("Host")
	request.Header.Set("Authorization", authorization)
	return request, sent.body
}
