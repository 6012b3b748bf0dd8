package contract

import (
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/node"
)

// paidLedger is a production ledger with a deposit, a transfer and two donations.
type paidLedger struct {
	*testing.T
	*client
	node             *node.Node
	dir              string
	ann, bob, eve    apiUser // who has paid, who was paid, and a stranger
	transfer         struct{ LedgerEntryID, TransactionID, CreatedAt string }
	wallet, campaign string
}

// paidAmounts are those of a paidLedger. No sum that a campaign publishes equals one of them.
var paidAmounts = regexp.MustCompile(`\b(7654321|918273|54321|67891)\b`)

func newPaidLedger(t *testing.T, private string) *paidLedger {
	environment := map[string]string{
		"AEVION_ENV": "production", "QPAYNET_STUB_DEPOSIT": "1", "COFFER_SANDBOX": "1", "AEVION_ADMIN_REQUIRE_MFA": "0", "COFFER_CHECKPOINT_INTERVAL": "10ms",
		"COFFER_LOG_KEY": "the-log-key-of-a-ledger-with-payments", "COFFER_SNAPSHOT_KEY": "the-snapshot-key-of-a-ledger-with-payments",
	}
	if private != "" {
		environment[settings.PrivateLedger.Name] = private
	}
	dir := t.TempDir()
	n := startAPIIn(t, dir, environment)
	l := &paidLedger{T: t, client: newClient(n.URL()), node: n, dir: dir, ann: signUp(t, n, "ann"), bob: signUp(t, n, "bob"), eve: signUp(t, n, "eve")}
	t.Cleanup(l.close)
	l.wallet = openWallet(t, l.client, l.ann.token, "first")
	must[any](t, l.client, "POST", "/api/qpaynet/deposit", l.ann.token, fmt.Sprintf(`{"walletId":%q,"amountKzt":7654321}`, l.wallet))
	l.campaign = must[struct{ ID string }](t, l.client, "POST", "/api/qgood/campaigns", l.bob.token,
		`{"title":"Books for Aral","description":"A school library for a village by the sea.","targetKzt":900000}`).ID
	must[any](t, l.client, "POST", "/api/qgood/campaigns/"+l.campaign+"/approve", l.staff(identity.QGoodAdmin).token, "{}")
	for _, amount := range []int{54321, 67891} {
		must[any](t, l.client, "POST", "/api/qgood/campaigns/"+l.campaign+"/donations", l.ann.token, fmt.Sprintf(`{"amountKzt":%d}`, amount))
	}
	l.transfer = must[struct{ LedgerEntryID, TransactionID, CreatedAt string }](t, l.client, "POST", "/api/qpaynet/transfer", l.ann.token,
		fmt.Sprintf(`{"fromWalletId":%q,"toWalletId":%q,"amountKzt":918273}`, l.wallet, openWallet(t, l.client, l.bob.token, "till")))
	l.expect(http.StatusOK, "/api/veilnetx-ledger/checkpoint?wait=true", l.ann.token)
	return l
}

func (l *paidLedger) staff(role string) apiUser {
	who := signUp(l.T, l.node, role)
	operate(l.T, l.node, identity.GrantRole, identity.RoleChange{Subject: subject(who), Role: role})
	return who
}

func (l *paidLedger) get(path, token string) reply {
	l.Helper()
	r, err := l.do("GET", path, token, "", nil)
	if err != nil {
		l.Fatal(err)
	}
	return r
}

func (l *paidLedger) expect(status int, path, token string) string {
	l.Helper()
	r := l.get(path, token)
	if r.status != status {
		l.Errorf("%s answers %d in place of %d: %.300s", path, r.status, status, r.body)
	}
	return string(r.body)
}

var pathParameter = regexp.MustCompile(`\{[^}]+\}`)

// leaks asks every GET of every API that needs no credential, with each id that a stranger could
// have, and returns the routes that tell an amount, or the id or the time of the transfer.
func (l *paidLedger) leaks() (routes []string) {
	head := must[struct{ Hash string }](l.T, l.client, "GET", "/api/veilnetx-ledger/head", l.ann.token, "")
	known := []string{l.transfer.LedgerEntryID, l.wallet, l.campaign, l.ann.id, "entries/000.p/4", "0/000.p/4"}
	telling := []string{l.transfer.LedgerEntryID, l.transfer.TransactionID, l.transfer.CreatedAt}
	for _, surface := range declaredSurfaces() {
		for _, area := range surface.Areas {
			for _, route := range area.Routes {
				if route.Method != "GET" || !route.Spec.Auth.Public() && !route.Spec.Auth.Optional() {
					continue
				}
				for _, id := range known {
					path := pathParameter.ReplaceAllLiteralString(area.Prefix+route.Pattern, id)
					if route.Pattern == "/search" {
						path += "?hash=" + head.Hash
					}
					for _, token := range []string{"", l.eve.token} {
						r := l.get(path, token)
						body := string(r.body)
						if paidAmounts.MatchString(body) || r.status == http.StatusOK && (strings.Contains(path, "/tile/entries") || strings.HasSuffix(path, "/proof")) ||
							slices.ContainsFunc(telling, func(text string) bool { return text != id && strings.Contains(body, text) }) && !strings.HasSuffix(path, "/health") {
							routes = append(routes, area.Prefix+route.Pattern)
						}
					}
					if !strings.Contains(route.Pattern, "{") {
						break
					}
				}
			}
		}
	}
	return slices.Compact(routes)
}

func TestANewProductionLedgerShowsStrangersNoPayment(t *testing.T) {
	t.Parallel()
	l := newPaidLedger(t, "")
	if routes := l.leaks(); routes != nil {
		t.Errorf("these routes tell of payments: %v", routes)
	}
	for _, path := range []string{"/api/veilnetx-ledger/health", "/api/veilnetx/health"} { // their own time can equal that of a payment
		if body := l.expect(http.StatusOK, path, ""); !strings.Contains(body, `"lastEntryAt":null`) {
			t.Errorf("%s answers %s", path, body)
		}
	}
	for _, path := range []string{"checkpoint", "tile/0/000.p/4", "consistency?old=1&new=4", "chain/verify"} {
		l.expect(http.StatusOK, "/api/veilnetx-ledger/"+path, l.eve.token)
	}
}

func TestALedgerThatIsPublicByChoiceShowsItsPayments(t *testing.T) {
	t.Parallel()
	l := newPaidLedger(t, "0")
	routes := l.leaks()
	for _, route := range []string{
		"/api/veilnetx-ledger/entries", "/api/veilnetx-ledger/entries/{id}", "/api/veilnetx-ledger/search", "/api/veilnetx-ledger/head",
		"/api/veilnetx-ledger/tile/{path...}", "/api/qpaynet/stats", "/api/qgood/campaigns/{id}", "/api/qgood/campaigns/{id}/donations",
	} {
		if !slices.Contains(routes, route) {
			t.Errorf("%s is not among %v", route, routes)
		}
	}
	l.expect(http.StatusOK, "/api/qpaynet/stats", "a-token-that-has-expired")
}

func TestPartiesAndStaffReadAPrivateLedger(t *testing.T) {
	t.Parallel()
	l := newPaidLedger(t, "1")
	const chain = "/api/veilnetx-ledger/"
	entry := chain + "entries/" + l.transfer.LedgerEntryID
	for _, party := range []apiUser{l.ann, l.bob} {
		if body := l.expect(http.StatusOK, entry, party.token); !strings.Contains(body, "918273") || !strings.Contains(body, `"prev":null`) {
			t.Errorf("a party reads %s", body)
		}
		l.expect(http.StatusOK, entry+"/proof", party.token)
		l.expect(http.StatusOK, chain+"entries?actorUserId="+party.id, party.token)
		l.expect(http.StatusForbidden, chain+"entries", party.token)
	}
	l.expect(http.StatusOK, chain+"entries/"+l.transfer.TransactionID+"/proof", l.eve.token)
	l.expect(http.StatusForbidden, chain+"entries?actorUserId="+l.ann.id, l.eve.token)
	l.expect(http.StatusOK, "/api/ztide/leaderboard", l.staff(identity.ZTideAdmin).token)
	for role, status := range map[string]int{
		identity.MoneyAdmin: http.StatusOK, identity.Accountant: http.StatusOK, identity.Auditor: http.StatusOK, identity.OnCall: http.StatusForbidden,
	} {
		who := l.staff(role)
		for _, path := range []string{entry, entry + "/proof", chain + "entries", chain + "stats", chain + "tile/entries/000.p/4", "/api/qpaynet/stats"} {
			l.expect(status, path, who.token)
		}
		must[any](t, l.client, "POST", "/api/auth/logout", who.token, "{}")
		l.expect(http.StatusForbidden, chain+"stats", who.token)
	}
}

func TestNoOpenAPIDocumentNamesAForeignHost(t *testing.T) {
	t.Parallel()
	n := startAPI(t, nil)
	for _, surface := range declaredSurfaces() {
		for _, d := range surface.Documents {
			document := loadDocument(t, fetchDocument(t, n, d.Path))
			if len(document.Servers) != 1 {
				t.Fatalf("%s offers %d servers", d.Path, len(document.Servers))
			}
			if server, err := url.Parse(document.Servers[0].URL); err != nil || server.Host != "" {
				t.Errorf("%s offers the server %s", d.Path, document.Servers[0].URL)
			}
			if address := document.Info.Contact.Email + document.Info.Contact.URL; address != "" {
				t.Errorf("%s sends its readers to %s", d.Path, address)
			}
		}
	}
}
