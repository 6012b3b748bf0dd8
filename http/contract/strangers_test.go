package contract

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"coffer/fsm/settings"
	"coffer/http/api/clock/clocktest"
	"coffer/http/vaultspay/access"
)

func TestCallersWithoutATokenHaveASmallAllowanceOfRSA(t *testing.T) {
	t.Parallel()
	clock := &clocktest.Clock{}
	n := startAPIOn(t, clock, t.TempDir(), map[string]string{settings.StrangerKeys.Name: "2", "AEVION_TRUST_PROXY": "1"})
	offerTestPair(t, n)
	private, kept := testPair()
	as := map[string]http.Header{}
	for _, name := range []string{"app", "visitor", "expired", "deleted"} {
		as[name] = appAccount(t, n, name).Header
	}
	// expect calls once for each status. Without a wrapped key, each call has a new one.
	expect := func(name, route string, from int, wrapped string, statuses ...int) {
		t.Helper()
		for i, want := range statuses {
			method, path, _ := strings.Cut(route, " ")
			request, err := http.NewRequestWithContext(t.Context(), method, n.URL()+path, nil)
			if err != nil {
				t.Fatal(err)
			}
			key := wrapped
			if key == "" {
				if key, err = vectorKey.Wrap(&private.PublicKey); err != nil {
					t.Fatal(err)
				}
			}
			request.Header = as[name].Clone()
			request.Header.Set(headerEncryption, "true")
			request.Header.Set("X-Auth-Signature", key)
			request.Header.Set("X-Forwarded-For", fmt.Sprint("203.0.113.", from))
			if response, answer, err := apiSend(request, ""); err != nil || response.StatusCode != want {
				t.Fatalf("call %d of %s from %d to %s answers %s, %v; want %d", i, name, from, route, answer, err, want)
			}
		}
	}
	const read, login = "GET /be/api/v1/currencies", "POST /as/api/v1/saas-login"
	clock.Pause()
	expect("app", read, 1, kept, 200)
	expect("expired", read, 1, "", 401, 401, 429)
	expect("deleted", read, 2, "", 401, 401, 429)
	expect("visitor", read, 3, "x", 400, 400, 429)
	expect("app", read, 1, "", 200, 200, 200)  // A valid token pays nothing,
	expect("visitor", read, 3, kept, 401, 401) // nor does a kept key, which takes no RSA.
	expect("visitor", login, 3, "", 422, 422, 429)

	for from := range access.StrangerShares - 3 {
		expect("visitor", login, 10+from, "x", 400, 400)
	}
	expect("visitor", login, 100, "", 429)
	expect("visitor", login, 1, "", 422) // A partner has called from there.
}
