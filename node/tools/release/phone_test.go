//go:build linux

package release

import (
	"encoding/base64"
	"net/http"
	"strconv"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/node"
	"coffer/store"
)

// Version 1 stored the hash of a number as it was typed.
func TestANumberOfVersionOneStaysTakenAndIsFound(t *testing.T) {
	t.Parallel()
	p, dir := stoppedNode(t)
	running, stop := p.host(dir)
	defer stop()
	p.run("cluster", "finalize-upgrade")
	s := &server{t: t, url: running.URL(), kept: map[string]string{}}
	device := map[string]string{"X-Device-Os": "SAAS", "X-Device-Id": "17", "X-Enable-Encryption": "false", "X-Forwarded-Proto": "https", "Content-Type": "application/json"}
	app := merged(device, bearer("APP"))
	user := func(number string) string {
		return `{"firstName":"A","lastName":"B","status":"ACTIVE","countryCode":"971","phone":"` + number + `"}`
	}
	s.send(call{"POST /as/api/v1/saas-login", device, `{"clientId":"operator","clientSecret":"` + vaultsPaySecret + `"}`, keep("APP", "data.accessToken")})
	s.send(call{"POST /as/api/v1/users", app, user("0500000123"), keep("FIRST", "data.id")})
	storeAsTyped(t, running, s.kept["APP"], s.kept["FIRST"], "9710500000123")
	taken := func(number string) {
		request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, s.url+"/as/api/v1/users", strings.NewReader(user(number)))
		check(t, err)
		for name, value := range app {
			request.Header.Set(name, s.expand(value))
		}
		response, err := http.DefaultClient.Do(request)
		check(t, err)
		check(t, response.Body.Close())
		found, _ := s.send(call{Request: "GET /as/api/v1/users?phone=" + number, Header: app})
		if response.StatusCode != http.StatusConflict || member(t, found, "data.0.id") != s.kept["FIRST"] {
			t.Errorf("a second user with %s gets %s, and a search finds %s", number, response.Status, found)
		}
	}
	taken("500000123")
	taken("0500000123")
	s.send(call{"PATCH /as/api/v1/users/$FIRST", app, `{"phone":"500000123"}`, nil})
	taken("0500000123")
}

// storeAsTyped gives a user of VaultsPay the hash that version 1 would have stored for a number with its country code.
func storeAsTyped(t *testing.T, running *node.Node, accessToken, user, typed string) {
	claims, err := base64.RawURLEncoding.DecodeString(strings.Split(accessToken, ".")[1])
	check(t, err)
	app := fsm.Actor{Kind: fsm.Key, ID: member(t, claims, "data.key"), Session: member(t, claims, "data.proof"), Tenant: member(t, claims, "data.app")}
	var change holder.Change
	change.Holder, err = strconv.ParseUint(user, 10, 64)
	check(t, err)
	check(t, running.Read(t.Context(), fsm.Linearizable, func(v *store.View) error {
		stored, _ := holder.Get(v, app.Tenant, change.Holder)
		change.Phone = stored.Phone
		return nil
	}))
	change.Phone.Hash, err = running.Personal().Hash(t.Context(), "phone", app.Tenant+" "+typed)
	check(t, err)
	_, err = holder.Update.Submit(fsm.NewCaller(t.Context(), fsm.Origin{Actor: app}), running, change)
	check(t, err)
}
