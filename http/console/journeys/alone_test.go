package journeys_test

import (
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"coffer/fsm/identity"
	"coffer/http/admin"
	"coffer/http/api/secret"
	"coffer/http/service/page/pagetest"
)

// apiNames are how the console names each API that can be off, and a path that only that API answers.
var apiNames = map[string]struct{ name, path string }{
	"ledger":     {"(?i)ledger API", "/ledger/v1/health"},
	"aevion":     {"AEVION|QPayNet", "/api/qpaynet/health"},
	"qash":       {"Qash|QASH", "/api/v1/qash/health"},
	"vaultspay":  {"VaultsPay|VAULTSPAY", "/v1/ping"},
	"virtuoz":    {"VirtuOZ|VIRTUOZ", "/api/v1/status"},
	"mypayverse": {"MyPayVerse|MYPAYVERSE", "/api/v1/mypayverse/health"},
}

func openAlone(t *testing.T, surface string) *pagetest.Bank {
	return pagetest.OpenProduction(t, "COFFER_SURFACES", surface, "COFFER_PUBLIC_CHAIN", "1", "COFFER_CHECKPOINT_INTERVAL", "10ms",
		"COFFER_LOG_KEY", strings.Repeat("l", 32), "COFFER_SNAPSHOT_KEY", strings.Repeat("s", 32), "COFFER_CHAIN_KEY", strings.Repeat("c1", 32),
		"VAULTSPAY_CLIENT_ID", "first-app", "VAULTSPAY_CLIENT_SECRET", strings.Repeat("v", 32))
}

func invitationPath(b *pagetest.Bank, tenant, email, role string) string {
	b.T.Helper()
	out, err := b.Operator.Invite(b.T.Context(), admin.Invitation{Tenant: tenant, Email: email, Role: role})
	if err != nil {
		b.T.Fatal(err)
	}
	return strings.TrimPrefix(out.Link, b.URL)
}

func codeNow(b *pagetest.Bank, key string) string {
	b.T.Helper()
	code, err := secret.AppCode(key, b.Clock.Now())
	if err != nil {
		b.T.Fatal(err)
	}
	return code
}

// accepts follows an invitation to its end, and returns the browser and the key of the second factor.
func accepts(b *pagetest.Bank, path string) (*pagetest.Client, string) {
	b.T.Helper()
	c := b.Stranger()
	offered := c.Get(path).Presses("Continue", "password", pagetest.Password, "again", pagetest.Password).Reads("to your app")
	key := offered.Code()[0]
	offered.Presses("Turn the second factor on", "code", codeNow(b, key)).Reads("Recovery codes").Follows("Open the console").Reads("Sign out")
	return c, key
}

// crawl opens each page that links lead to from a first one, once for each path.
func crawl(t *testing.T, c *pagetest.Client, first string, visit func(*pagetest.Page)) {
	t.Helper()
	seen := map[string]bool{first: true}
	for next := []string{first}; len(next) > 0; next = next[1:] {
		page := c.Get(next[0])
		if page.Status != http.StatusOK {
			t.Errorf("%s answers %d: %s", next[0], page.Status, page.Text)
		}
		if page.Text == "" || !strings.HasPrefix(page.Path, "/console") {
			continue
		}
		visit(page)
		for _, link := range page.Links() {
			path, _, _ := strings.Cut(link, "?")
			if strings.HasPrefix(link, "/console") && !seen[path] {
				seen[path] = true
				next = append(next, link)
			}
		}
	}
}

// variableName matches the names of settings, which keep their API's prefix even if all APIs obey them.
var variableName = regexp.MustCompile(`\b[A-Z]+(_[A-Z0-9]+)+\b`)

func TestEachAPIIsServedAloneWithStaffCheckpointsAndItsOwnConsole(t *testing.T) {
	t.Parallel()
	for surface := range apiNames {
		t.Run(surface, func(t *testing.T) {
			t.Parallel()
			b := openAlone(t, surface)
			var others []string
			for other, api := range apiNames {
				if other != surface {
					others = append(others, "(?:"+api.name+")")
				}
				answer := b.Stranger().Get(api.path)
				refusesPlainHTTP := strings.Contains(answer.Body, "HTTPS_REQUIRED") // VaultsPay checks that before it looks for the route.
				if !refusesPlainHTTP && (answer.Status == http.StatusNotFound) == (other == surface) {
					t.Errorf("%s answers %d", api.path, answer.Status)
				}
			}
			if signed := b.Stranger().Get("/ledger/v1/checkpoint?wait=true"); !strings.HasPrefix(signed.Body, "coffer.local/") {
				t.Errorf("the checkpoint is %d %s", signed.Status, signed.Body)
			}
			off := regexp.MustCompile(".{0,60}(?:" + strings.Join(others, "|") + ").{0,60}")
			showsNothingOff := func(p *pagetest.Page) {
				found := off.FindString(variableName.ReplaceAllString(p.Text, ""))
				if found != "" && !strings.HasPrefix(p.Path, "/console/settings") {
					t.Errorf("%s says %q", p.Path, found)
				}
			}
			showsNothingOff(b.Stranger().Get("/console/sign-in"))
			for _, role := range []string{identity.MoneyAdmin, identity.Accountant, identity.Auditor, identity.OnCall, identity.ScreeningOfficer} {
				b.Clock.Advance(time.Minute) // Sign-ins from one address are limited.
				c, _ := accepts(b, invitationPath(b, identity.AEVION, role+"@example.org", role))
				crawl(t, c, "/console", showsNothingOff)
				c.Get("/console").Presses("Sign out").Reads("Sign in")
			}
			for _, office := range []string{identity.VirtuOZ, identity.MyPayVerse} {
				if office == surface {
					c, _ := accepts(b, invitationPath(b, office, "ada@example.org", identity.Admin))
					crawl(t, c, "/console/"+office, showsNothingOff)
				} else if status := b.Stranger().Get("/console/" + office + "/sign-in").Status; status != http.StatusNotFound {
					t.Errorf("the sign-in of %s answers %d", office, status)
				}
			}
		})
	}
}

func TestWithoutAEVIONNoStrangerRegistersAndStaffStillResetPasswords(t *testing.T) {
	t.Parallel()
	b := openAlone(t, "ledger")
	for _, path := range []string{"/api/auth/register", "/api/auth/login", "/api/veilnetx-ledger/entries", "/api/v1/auth/register"} {
		answer := b.Stranger().Sends(http.MethodPost, path, "application/json", `{"email":"eve@example.org","password":"correct horse"}`)
		if answer.Status != http.StatusNotFound {
			t.Errorf("%s answers %d", path, answer.Status)
		}
	}
	_, key := accepts(b, invitationPath(b, identity.AEVION, "ann@example.org", identity.Accountant))
	reset, err := b.Operator.ResetLink(t.Context(), identity.AEVION, "ann@example.org")
	if err != nil {
		t.Fatal(err)
	}
	const next = "another long password"
	form := b.Stranger().Get(strings.TrimPrefix(reset.Link, b.URL))
	form.Presses("Change the password", "password", next, "again", next).Reads("Choose a new password").Lacks("is changed")
	b.Clock.Advance(time.Minute)
	signIn := form.Presses("Change the password", "password", next, "again", next, "code", codeNow(b, key)).Reads("Your password is changed")
	b.Clock.Advance(time.Minute)
	signIn.Presses("Sign in", "email", "ann@example.org", "password", next, "code", codeNow(b, key)).Reads("Sign out")
}

func TestAnInvitationWorksOnceAndSurvivesMistakes(t *testing.T) {
	t.Parallel()
	for _, tenant := range identity.StaffTenants {
		b := openAlone(t, tenant)
		role := identity.RoleNames(tenant)[0]
		choose := func(path, password, again string) *pagetest.Page {
			return b.Stranger().Get(path).Presses("Continue", "password", password, "again", again)
		}
		replaced := invitationPath(b, tenant, "Ann+Bank@Example.org", role)
		path := invitationPath(b, tenant, "ann+bank@example.org", role)
		choose(replaced, pagetest.Password, pagetest.Password).Reads("This link does not work")
		choose(path[:len(path)-1], pagetest.Password, pagetest.Password).Reads("This link does not work")
		choose(path, pagetest.Password, "correct horse").Reads("The two passwords differ")
		choose(path, "abc", "abc").Reads("must be at least", "Password again")
		b.Clock.Advance(2 * 24 * time.Hour)
		accepts(b, path)
		choose(path, "a password of a thief", "a password of a thief").Reads("This link does not work")

		late := invitationPath(b, tenant, "bob@example.org", role)
		b.Clock.Advance(4 * 24 * time.Hour)
		choose(late, pagetest.Password, pagetest.Password).Reads("This link does not work")
	}
}

func TestTheBooksOfAnAPIStayWithTheAccountantAfterItIsSwitchedOff(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t)
	b.Wallet(b.Joins("ann"), 5000)
	accountant, administrator := b.Enters(b.Hires("ada", identity.Accountant)), b.Enters(b.Hires("max", identity.MoneyAdmin))
	only := "ledger"
	_, err := b.Operator.Change(t.Context(), "COFFER_SURFACES", &only)
	if err != nil {
		t.Fatal(err)
	}
	accountant.Get("/console/ledgers").Reads("AEVION").Lacks("VIRTUOZ", "QASH")
	if links := administrator.Get("/console").Links(); slices.Contains(links, "/console/customers") {
		t.Errorf("the menu has %v", links)
	}
}

func TestAnInvitedPersonSignsInWithABrowser(t *testing.T) {
	t.Parallel()
	b := openAlone(t, "ledger")
	r := pagetest.NewReader(t)
	r.Open(b.URL + invitationPath(b, identity.AEVION, "ann@example.org", identity.MoneyAdmin))
	r.Reads("Choose your password", "ann@example.org")
	r.Looks("welcome")
	r.Writes("Password", pagetest.Password)
	r.Writes("Password again", pagetest.Password)
	r.Presses("Continue")
	r.Reads("Add Coffer to your app")
	r.Writes("Code", codeNow(b, pagetest.Ask[string](r, `document.querySelector("pre").textContent`)))
	r.Presses("Turn the second factor on")
	r.Presses("Open the console")
	r.Reads("Nothing waits for you")
	r.Looks("overview-of-the-ledger-api-alone")
}

func TestStaffAreSuspendedWhileOnlyTheLedgerAPIIsOn(t *testing.T) {
	t.Parallel()
	b := pagetest.OpenProduction(t)
	tess := b.Enters(b.Hires("tess", identity.Treasurer))
	tess.Get(waiting).Reads("Nothing waits for you")
	dana := b.Enters(b.Hires("dana", identity.MoneyAdmin))
	_, err := b.Operator.Change(t.Context(), "COFFER_SURFACES", new("ledger"))
	if err != nil {
		t.Fatal(err)
	}
	staff := dana.Get("/console/staff").Presses("Suspend the account", "reason", "has left").Reads("Suspended the account")
	tess.Get(waiting).Reads("Sign in").Lacks("Nothing waits for you")
	staff.Presses("Restore the account", "reason", "is back").Reads("Restored the account")
}
