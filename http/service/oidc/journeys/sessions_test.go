package journeys

import (
	"net/http"
	"testing"
	"time"

	"coffer/fsm/identity"
	"coffer/http/api/clock/clocktest"
	"coffer/http/service/oidc/oidctest"
	"coffer/http/service/page/pagetest"
)

func TestOnlyTheProvidersLogoutTokenEndsSessions(t *testing.T) {
	b, all := openBank(t), identity.StaffTenants
	atDesk, atHome := employee("dana", everyGroup...), employee("dana", everyGroup...)
	desk, home, timur := b.enters(atDesk, all...), b.enters(atHome, all...), b.enters(employee("timur", everyGroup...), all...)

	tokens := badTokens()
	tokens["no event"] = oidctest.Token{Claims: said{"events": nil}}
	tokens["another event"] = oidctest.Token{Claims: said{"events": said{"https://other.example/event": said{}}}}
	tokens["an event that is no object"] = oidctest.Token{Claims: said{"events": said{oidctest.LogoutEvent: true}}}
	tokens["an old token"] = oidctest.Token{Claims: said{"iat": clocktest.Now().Add(-time.Hour).Unix()}}
	for name, token := range tokens {
		b.run(name, func(_ *testing.T, b bank) {
			token.Claims = saying(atDesk, token.Claims).Claims
			b.logsOut(b.provider.LogoutToken(token), http.StatusBadRequest)
		})
	}
	b.logsOut("", http.StatusBadRequest)
	b.logsOut("a.b.c", http.StatusBadRequest)
	b.opens(desk, all...)

	b.logsOut(b.provider.LogoutToken(oidctest.Token{Claims: said{"sid": atDesk.Claims["sid"]}}), http.StatusOK)
	b.opens(desk)
	b.opens(home, all...)

	everywhere := b.provider.LogoutToken(oidctest.Token{Claims: said{"sub": atHome.Claims["sub"]}})
	b.logsOut(everywhere, http.StatusOK)
	b.opens(home)
	again := b.enters(employee("dana", everyGroup...), all...)
	b.logsOut(everywhere, http.StatusBadRequest)
	b.logsOut(b.logoutOf(employee("nobody")), http.StatusOK)
	b.opens(again, all...)
	b.opens(timur, all...)
}

func TestASessionEndsAfterItsLife(t *testing.T) {
	b := openBank(t, "COFFER_OIDC_SESSION", "10m")
	old := b.enters(employee("dana", everyGroup...), identity.StaffTenants...)
	b.Clock.Advance(3 * time.Minute)
	newer := b.enters(employee("dana", everyGroup...), identity.StaffTenants...)
	b.Clock.Pause()
	b.Clock.Advance(8 * time.Minute)
	b.opens(newer, identity.StaffTenants...)
	b.opens(old)
}

func TestASignInBeginsOnOneNodeAndEndsOnAnother(t *testing.T) {
	t.Parallel()
	const site = "https://console.bank.example" // of the load balancer; nothing calls it
	p := oidctest.Start(t)
	p.Register(site)
	first, second := pagetest.OpenPair(t, append(oidctest.Variables(p.Issuer, groupRoles), "FRONTEND_URL", site)...)
	leader, follower := bank{first, p}, bank{second, p}
	for _, nodes := range [][2]bank{{leader, follower}, {follower, leader}} {
		begins, ends, dana := nodes[0], nodes[1], employee("dana", everyGroup...)
		c := begins.Stranger()
		c.At(ends.Bank).Get(begins.approves(begins.leaves(c, ""), dana)).Reads("Sign out")
		begins.opens(c, identity.StaffTenants...)
		ends.logsOut(ends.logoutOf(dana), http.StatusOK)
		begins.opens(c)
	}
}
