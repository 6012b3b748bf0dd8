package journeys_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

// paymentAPIs matches the names of the five payment APIs and of their parts, with the text around them.
var paymentAPIs = regexp.MustCompile(`(?i).{0,60}(aevion|qpaynet|veilnetx|z-?tide|qgood|qchaingov|qmask|qash|vaultspay|virtuoz|mypayverse|KZT|tiyin).{0,60}`)

func TestTheConsoleOfTheLedgerAPIAloneNamesNoPaymentAPI(t *testing.T) {
	t.Parallel()
	b := openAlone(t, "ledger")
	shop, _ := consoletest.OpenBoundShop(b)
	shop.PaysOut("small", "Ann Example", 10_00)
	shop.PaysOut("large", "Bob Example", 50_00)
	shop.States(":28C:2", ":60F:C260302EUR100,00", ":61:260303C7,00NTRFNONREF//B2", ":86:no reference", ":62F:C260303EUR107,00")
	consoletest.ImportList(b, "own", "review", "1,person,Nobody Example,,")
	operatorSets(b, "COFFER_WEBHOOK_RETRY", "1m,1h")
	namesNone := func(p *pagetest.Page) {
		for _, found := range paymentAPIs.FindAllString(p.Text, 3) {
			t.Errorf("%s says %q", p.Path, found)
		}
	}
	for _, path := range []string{"/console/sign-in", "/console/start", "/developers", "/developers/errors", "/developers/webhooks"} {
		namesNone(b.Stranger().Get(path))
	}
	roles := []string{identity.LedgerAdmin, identity.Treasurer, identity.Accountant, identity.ScreeningOfficer, identity.OnCall, identity.Auditor}
	for _, role := range roles {
		b.Clock.Advance(time.Minute) // Sign-ins from one address are limited.
		c, _ := accepts(b, invitationPath(b, identity.AEVION, role+"@example.org", role))
		crawl(t, c, "/console", namesNone)
		for _, path := range []string{"/console/staff", "/console/settings"} { // For most roles, these say whom they are for.
			namesNone(c.Get(path))
		}
		if footer := c.Get("/console").Text; !strings.Contains(footer, role) {
			t.Errorf("the console does not show the role %s", role)
		}
	}
}
