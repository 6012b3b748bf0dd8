package journeys

import (
	"testing"
	"time"

	"coffer/http/service/oidc/oidctest"
	"coffer/http/service/page/pagetest"
)

// The provider is on another site than the node, so the browser applies SameSite as it does at a bank.
func TestStaffSignInAndOutAtACertifiedProvider(t *testing.T) {
	t.Parallel()
	p := oidctest.StartCertified(t)
	r := pagetest.NewReader(t, p.Issuer)
	b := pagetest.OpenAt(t, time.Now, append(oidctest.Variables(p.Issuer, groupRoles), "AEVION_ADMIN_REQUIRE_MFA", "1")...)
	p.Register(b.URL)
	signsIn := func(user string) {
		t.Helper()
		r.Presses("Sign in with single sign-on")
		r.Writes("User", user+"\r")
	}
	signsOut := func() {
		t.Helper()
		r.Open(p.Issuer + "/session/end")
		r.Presses("Sign out everywhere")
		r.Reads("The provider has signed you out")
	}
	asked := b.URL + "/console/customers?tenant=aevion"

	r.Open(asked)
	r.Looks("sso-sign-in")
	signsIn("dana")
	r.Reads("Sign out", "dana", "AEVION has")
	if at := pagetest.Ask[string](r, "location.href"); at != asked {
		t.Errorf("the sign-in ends at %s", at)
	}
	r.Open(b.URL + "/console/virtuoz/users")
	r.Reads("Sign out", "dana")

	signsOut()
	r.Open(b.URL + "/console/virtuoz/users")
	r.Reads("Sign in to VirtuOZ")
	r.Open(asked)
	r.Reads("Sign in to Coffer")

	signsIn("eve")
	r.Reads("Not signed in", noRole)
	r.Looks("sso-refused")
}
