package journeys

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"coffer/fsm/identity"
	"coffer/http/api/clock/clocktest"
	"coffer/http/service/oidc/oidctest"
	"coffer/http/service/page/pagetest"
)

// in is a claim of time, that far from now.
func in(d time.Duration) int64 { return clocktest.Now().Add(d).Unix() }

func TestPageAndLogNameTheCauseOfAFailedSignIn(t *testing.T) {
	t.Parallel()
	p := oidctest.Start(t)
	node, log := pagetest.OpenLogged(t, append(oidctest.Variables(p.Issuer, groupRoles), "AEVION_ADMIN_REQUIRE_MFA", "1", "AEVION_RATE_STRICT", "0")...)
	p.Register(node.URL)
	dana := saying(employee("dana", "treasury"), said{"amr": []string{"mfa"}})
	with := func(claims said) oidctest.Login { return saying(dana, claims) }
	groupless := with(said{"groups": nil})
	elsewhere := said{"groups": nil, "_claim_names": said{"groups": "one"}, "_claim_sources": said{"one": said{"endpoint": p.Issuer + "/groups"}}}
	elsewhereInUserInfo := groupless
	elsewhereInUserInfo.UserInfo = elsewhere
	const outage, refusal, shut = http.StatusServiceUnavailable, http.StatusUnauthorized, http.StatusForbidden

	for _, c := range []struct {
		name   string
		login  oidctest.Login
		query  string
		path   string // of an endpoint that fails once the browser has left
		fails  int
		status int
		cause  string
	}{
		{name: "no keys", login: dana, path: oidctest.KeysPath, fails: 502, status: outage, cause: "signing keys could not be fetched: status 502"},
		{name: "too many calls for tokens", login: dana, path: oidctest.TokenPath, fails: 429, status: outage, cause: "tokens could not be fetched: status 429"},
		{name: "no token endpoint", login: dana, path: oidctest.TokenPath, fails: 404, status: refusal, cause: "no tokens: status 404"},
		{name: "user info is refused", login: groupless, path: oidctest.UserInfoPath, fails: 401, status: refusal, cause: "refused to name your groups: status 401"},
		{name: "user info is down", login: groupless, path: oidctest.UserInfoPath, fails: 500, status: outage, cause: "user info could not be fetched: status 500"},
		{name: "a scope of another client", login: oidctest.Login{Error: "invalid_scope"}, status: refusal, cause: "COFFER_OIDC_SCOPES"},
		{name: "the provider is busy", login: oidctest.Login{Error: "temporarily_unavailable"}, status: outage, cause: "temporarily_unavailable"},
		{
			name: "a number of Entra ID", login: oidctest.Login{Error: "access_denied", Description: "AADSTS50105: " + oidctest.Private},
			status: refusal, cause: "access_denied (AADSTS50105).",
		},
		{name: "groups that the token refers to", login: with(elsewhere), status: shut, cause: "only refers to your groups"},
		{name: "groups that the user info refers to", login: elsewhereInUserInfo, status: shut, cause: "only refers to your groups"},
		{name: "referred groups and no user info", login: with(elsewhere), path: oidctest.UserInfoPath, fails: 403, status: refusal, cause: "only refers to your groups"},
		{name: "hasgroups", login: with(said{"groups": nil, "hasgroups": true}), status: shut, cause: "only refers to your groups"},
		{name: "no claim of groups", login: groupless, status: shut, cause: "sent no claim groups"},
		{name: "a number for groups", login: with(said{"groups": 7}), status: shut, cause: "not a list of group names"},
		{name: "neither amr nor acr", login: with(said{"amr": nil}), status: shut, cause: "amr and auth_time are optional claims"},
		{name: "an unknown acr", login: with(said{"amr": nil, "acr": "1"}), status: shut, cause: "COFFER_OIDC_MFA_ACR"},
		{name: "markup in amr", login: with(said{"amr": "<b>pwd</b>"}), status: shut, cause: "<b>pwd</b>"},
		{name: "no auth_time", login: with(said{"auth_time": nil}), query: "?fresh=1", status: refusal, cause: "has no auth_time"},
		{name: "an old auth_time", login: with(said{"auth_time": in(-time.Hour)}), query: "?fresh=1", status: refusal, cause: "not authenticated you again"},
		{name: "a future auth_time", login: with(said{"auth_time": in(time.Hour)}), query: "?fresh=1", status: refusal, cause: "is in the future"},
		{name: "another issuer", login: with(said{"iss": p.Issuer + "/"}), status: refusal, cause: "another issuer than COFFER_OIDC_ISSUER"},
		{name: "another audience", login: with(said{"aud": "payroll"}), status: refusal, cause: "another audience than COFFER_OIDC_CLIENT_ID"},
		{name: "a clock far behind", login: with(said{"exp": in(-time.Hour)}), status: refusal, cause: "has expired. An operator has to compare the clocks"},
		{name: "a clock far ahead", login: with(said{"nbf": in(time.Hour), "exp": in(2 * time.Hour)}), status: refusal, cause: "is not valid yet"},
	} {
		bank{node, p}.run(c.name, func(t *testing.T, b bank) {
			browser := b.Stranger()
			callback := b.approves(b.leaves(browser, c.query), c.login)
			p.Fail(c.path, c.fails)
			defer p.Fail(c.path, 0)
			log.Take()
			page := browser.Get(callback)
			b.refused(browser, page.Lacks(noRole, oidctest.Private), c.status, c.cause)
			logged := log.Take()
			if !strings.Contains(logged, c.cause) || strings.Contains(logged, oidctest.Private) || strings.Contains(logged, "dana") {
				t.Errorf("the log must say %q and name nobody: %s", c.cause, logged)
			}
		})
	}
}

func TestAWrongIssuerIsNamedAsTheCause(t *testing.T) {
	t.Parallel()
	p := oidctest.Start(t)
	for issuer, cause := range map[string]string{
		p.Issuer + "/": "names another issuer than COFFER_OIDC_ISSUER",
		p.Issuer + "s": "status 404. An operator has to check COFFER_OIDC_ISSUER",
	} {
		pagetest.Open(t, oidctest.Variables(issuer, groupRoles)...).Stranger().Get("/console/oidc/login").Reads("Not signed in", cause)
	}
}

func TestAClosedAccountIsNotBlamedOnTheGroups(t *testing.T) {
	b := openBank(t)
	b.enters(employee("vera", "escrow"), identity.VirtuOZ)
	id := b.linkedUser(identity.VirtuOZ, "vera@example.org")
	b.refuses(employee("vera"), http.StatusForbidden, noRole)
	walter := b.enters(saying(employee("walter", "escrow"), said{"amr": "mfa"}), identity.VirtuOZ)
	walter.Get("/console/virtuoz/users/"+id).Presses("Close the account", "reason", "Has left")

	b.refuses(employee("vera", "escrow"), http.StatusForbidden, "Your account is closed")
	c := b.Stranger()
	request := b.follows(c, c.Get(staffPages[identity.VirtuOZ]))
	c.Get(b.approves(request, employee("vera", "escrow", "treasury"))).Reads("Your account in VirtuOZ is closed")
}

func TestTheProvidersClockMayBeTwoMinutesOff(t *testing.T) {
	b := openBank(t)
	// issued gives the times of a token that lives for a second, by a clock that is off.
	issued := func(off time.Duration) said {
		return said{"iat": in(off), "nbf": in(off), "auth_time": in(off), "exp": in(off + time.Second)}
	}
	logout := func(login oidctest.Login, off time.Duration) string {
		claims := issued(off)
		claims["sid"] = login.Claims["sid"]
		return b.provider.LogoutToken(oidctest.Token{Claims: claims})
	}
	const within, beyond = 100 * time.Second, -125 * time.Second
	for _, off := range []time.Duration{-within, within} {
		dana := saying(employee("dana", "treasury"), issued(off))
		c := b.enters(dana, identity.AEVION)
		b.logsOut(logout(dana, beyond), http.StatusBadRequest)
		b.opens(c, identity.AEVION)
		b.logsOut(logout(dana, off), http.StatusOK)
		b.opens(c)
	}
	b.refuses(saying(employee("dana", "treasury"), issued(beyond)), http.StatusUnauthorized, "has expired")
}
