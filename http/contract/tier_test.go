package contract

import (
	"fmt"
	"net/http"
	"testing"

	"coffer/node/command/operator"
)

// A list of addresses gives nothing to whoever registers one of them first, and in
// production all to whoever has proved it.
func TestTiersAreForVerifiedAddresses(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	n := startAPIIn(t, dir, map[string]string{"AEVION_ENV": "production", "QPAYNET_RATE_TIERS": "vip@example.org:5000", "AEVION_RATE_MONEY": "30"})
	c := newClient(n.URL())
	t.Cleanup(c.close)
	vip := signUp(t, n, "vip")
	expect := func(token, limit string) {
		t.Helper()
		request, err := http.NewRequest(http.MethodPost, n.URL()+"/api/qpaynet/withdraw", nil)
		if err != nil {
			t.Fatal(err)
		}
		request.Header.Set("Authorization", "Bearer "+token)
		response, answer, err := apiSend(request, "{}")
		if err != nil {
			t.Fatal(err)
		}
		if got := response.Header.Get("RateLimit-Limit"); got != limit {
			t.Errorf("the limit is %s, not %s: %s", got, limit, answer)
		}
	}
	login := func() string {
		body := fmt.Sprintf(`{"email":%q,"password":%q}`, vip.email, apiPassword)
		return must[struct{ Token string }](t, c, http.MethodPost, "/api/auth/login", "", body).Token
	}
	expect(login(), "30")
	if _, err := operator.NewOperator(dir).ChangeUser(t.Context(), "verify", "aevion", vip.email, ""); err != nil {
		t.Fatal(err)
	}
	expect(login(), "5000")
}
