package contract

import (
	"net/http"
	"regexp"
	"testing"
)

// walkNotifications listens to VirtuOZ as a seller, as a stranger and as staff.
func walkNotifications(t *testing.T, c *apiContract) {
	n := startAPI(t, nil)
	client := newClient(n.URL())
	t.Cleanup(client.close)
	token := func(name string) string { return memberAccount(t, n, name).Vars[name+"Token"] }
	open := func(token, last string) *apiStream {
		return listenAt(t, n.URL()+"/api/v1/notifications/stream", token, last)
	}
	ann, bob, eve, expired := token("ann"), token("bob"), token("eve"), token("expired")
	for _, bad := range []string{"", token("gone"), token("suspended"), token("foreign-stranger")} {
		if got := open(bad, "").StatusCode; got != http.StatusUnauthorized {
			t.Errorf("who may not listen gets %d", got)
		}
	}
	seller, stranger, support := open(bob, ""), open(eve, "unknown"), open(token("support"), "")
	c.saw(t, "", seller.request, "", seller.Response, nil)
	made := must[map[string]any](t, client, "POST", "/api/v1/escrow", ann, `{"title":"Racks","amount":"8000.00","currency":"USD","counterparty_email":"bob@example.org"}`)
	id := made["escrow_id"].(string)
	seller.hears("stream.ready", "escrow.created")
	_ = seller.Body.Close()
	must[any](t, client, "POST", "/api/v1/escrow/"+id+"/fund", ann, "{}")
	must[any](t, client, "POST", "/api/v1/escrow/"+id+"/release", ann, "{}")

	seller = open(bob, seller.last)
	seller.hears("stream.ready")
	for _, want := range []string{
		`^{"type":"escrow.funded","at":"[^"]+Z","resource":{"type":"escrow","id":"` + id + `"},"data":{"status":"funded","amount":"8000.00","currency":"USD"}}$`,
		`^{"type":"wallet.updated",.*,"data":{"currency":"USD","available":"18000.00","held":"0.00"}}$`,
	} {
		if _, data := seller.next(); !regexp.MustCompile(want).MatchString(data) {
			t.Errorf("the seller hears %s, want %s", data, want)
		}
	}
	support.hears("stream.ready", "escrow.created", "escrow.funded", "escrow.released")
	must[any](t, client, "POST", "/api/v1/auth/logout-all", eve, "{}")
	if stranger.hears("stream.ready", "stream.reset", "session.revoked", ""); stranger.lines.Err() != nil {
		t.Errorf("the stream outlives its session: %v", stranger.lines.Err())
	}

	for range 32 {
		open(expired, "").hears("stream.ready")
	}
	if got := open(expired, "").StatusCode; got != http.StatusTooManyRequests {
		t.Errorf("one stream too many answers %d", got)
	}
}
