package contract

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/audit/archive"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/api/clock/clocktest"
	"coffer/http/service/books/safeguarding"
	"coffer/node"
	"coffer/node/command/operator"
	"coffer/store"
)

// historyRoutes are the only reads of the APIs that may need the archive, because they ask for history.
var historyRoutes = []string{
	"/api/auth/me/audit", "/api/qpaynet/admin/audit", "/api/qpaynet/me/audit", "/api/qpaynet/notifications",
	"/api/qpaynet/transactions", "/api/qpaynet/transactions.csv", "/api/qpaynet/transactions/{id}", "/api/qpaynet/transactions/{id}/receipt",
	"/api/veilnetx-ledger/entries/{id}/proof", "/api/ztide/me", "/api/ztide/stats",
	"/api/v1/user/transactions", "/api/v1/user/transactions/{id}", "/api/v1/wallet/activity",
	"/ledger/v1/accounts/{name}/statement", "/ledger/v1/changes", "/ledger/v1/entries/{id}/proof", "/ledger/v1/events", "/ledger/v1/journal",
	"/ledger/v1/transactions", "/ledger/v1/transactions/{id}", "/ledger/v1/transactions/{id}/receipt",
}

// TestTodayNeedsNoArchive lets customers of every API do business and leave some of it waiting. Then
// that day is archived and the archive goes away. Payments, decisions and webhooks go on, and of all
// reads of the APIs and all pages of the console only those of history are refused.
func TestTodayNeedsNoArchive(t *testing.T) {
	t.Parallel()
	b := openAgedBank(t, map[string]string{"AEVION_FOUR_EYES": "1"})
	var businesses []*business
	for _, surface := range declaredSurfaces() {
		story := stories[surface.Name]
		if story == nil {
			t.Fatalf("no story tells what %s does without the archive", surface.Name)
		}
		own := &business{agedBank: b, surface: surface, headers: map[string]http.Header{}}
		own.today = story(own)
		businesses = append(businesses, own)
	}
	b.payOften()
	mount := b.archiveAway()

	staff := b.enterOffices()
	staff.decides(t)
	staff.browses(t)
	for _, own := range businesses {
		own.today()
	}
	var newest uint64
	look(t, b.node, func(v *store.View) {
		newest = ledger.Size(v)
		for ledger.FactAt(v, newest-1).Module != "qpaynet" {
			newest--
		}
	})
	if status, _ := staff.open(t, fmt.Sprint("/console/ledger/", newest), nil); status != http.StatusOK {
		t.Errorf("the page of AEVION's newest entry answers %d", status)
	}
	b.hires("dana", identity.Auditor).browses(t)
	var refused []string
	for _, own := range businesses {
		refused = append(refused, own.readsAll()...)
	}
	for _, route := range refused {
		if !slices.Contains(historyRoutes, route) {
			t.Errorf("GET %s needs the archive", route)
		}
	}
	if !slices.Contains(refused, "/api/qpaynet/transactions/{id}") {
		t.Error("an archived transaction is shown without the archive")
	}
	mount()
	checkHealth(t, b.node)
}

// Yesterday's transfers are exported today. Today's statement settles them, returns one, and takes back
// a credit of yesterday.
func TestBankFilesNeedNoArchive(t *testing.T) {
	t.Parallel()
	aged := openAgedBank(t, map[string]string{
		"COFFER_SANDBOX": "0", "VAULTSPAY_BANK_ACCOUNT": "Issuer LLC;AE070331234567890123456;BOMLAEAD", "VAULTSPAY_IBAN_BANK_CODE": "097",
		"VAULTSPAY_BANKS": `{"030":{"bankName":"INVESTBANK","swiftCode":"IBTFAEASXXX"}}`,
	})
	n := aged.node
	offerTestPair(t, n)
	b := &bankRail{t, identity.VaultsPay, n, operator.NewOperator(aged.dir), appAccount(t, n, "app").Header}
	b.header.Set(headerEncryption, "true")
	b.header.Set("Content-Type", "application/json")
	account := railCall[railAnswer](b, "POST", "/be/api/v1/accounts", `{"currencyCode":"AED","accountType":"DIGITAL"}`)
	b.imports(fmt.Sprintf("reference,amount_minor,currency,details\nS1,10000,AED,%[1]s\nS2,500,AED,%[1]s\n", account.IBAN), "2 0 [] 10500 0")
	railCall[any](b, "POST", "/be/api/v1/direct-payment-contact", `{"title":"Landlord","iban":"AE220300000000000000042","accountTitle":"Omar",
		"address":{"town":"Sharjah","country":"AE"}}`)
	send := func() string {
		return railCall[railAnswer](b, "POST", "/tc/api/v1/direct-transfer", `{"currencyCode":"AED","paymentContactId":1,"purpose":"RENT","description":"May","amount":1000}`).GatewayRefID
	}
	settled, returned := send(), send()
	mount := aged.archiveAway()

	b.exports("pacs.008", 0, settled, returned)
	b.imports(fmt.Sprintf(railNotice, account.IBAN, account.AccountNumber, settled, returned), "5 0 [] 9007 0")
	var comparison *safeguarding.Comparison
	aged.check(n.Read(t.Context(), fsm.Stale, func(v *store.View) (err error) {
		comparison, err = safeguarding.Open(t.Context(), v, n)
		return err
	}))
	_, err := comparison.Alarms()
	aged.check(err)
	mount()
	checkHealth(t, n)
}

// agedBank is a node whose log is dated late yesterday until archiveAway.
type agedBank struct {
	t            *testing.T
	node         *node.Node
	dir, archive string
	clock        *clocktest.Clock
	midnight     time.Time // which ends its first day
	receiver     *receiver
}

// openAgedBank begins five minutes before midnight in its time zone. So nothing that waits
// expires when the day ends, and no token either.
func openAgedBank(t *testing.T, environment map[string]string) *agedBank {
	const zone = "Etc/GMT-1"
	b := &agedBank{t: t, dir: t.TempDir(), archive: t.TempDir(), receiver: newReceiver(t)}
	b.midnight = clocktest.Now().Truncate(24 * time.Hour).Add(23 * time.Hour)
	b.clock = clocktest.At(b.midnight.Add(-5 * time.Minute))
	environment[settings.Timezone.Name] = zone
	b.node = startAPIOn(t, b.clock, b.dir, environment, func(c *node.Config) { c.ArchiveDir = b.archive })
	eventually(t, "the time zone is in force", func() (ready bool) {
		look(t, b.node, func(v *store.View) { ready = ledger.CalendarOf(v).Zone == zone && ledger.Ready(v) })
		return ready
	})
	return b
}

// archiveAway ends the day, archives all that was done on it, and takes the directory away.
func (b *agedBank) archiveAway() (mount func()) {
	t := b.t
	var entries uint64
	look(t, b.node, func(v *store.View) { entries = ledger.Size(v) })
	b.bookOften()
	b.clock.Set(b.midnight)
	var closings []book.Closing
	look(t, b.node, func(v *store.View) {
		for l := range book.All(v) {
			if first, open := ledger.FirstOpen(v, l.Name); open {
				closings = append(closings, book.Closing{Ledger: l.Name, Through: first.Day})
			}
		}
	})
	for _, closing := range closings {
		submit(t, b.node, ledgerOperator, book.ClosePeriod, closing)
	}
	root := operator.NewOperator(b.dir)
	_, err := root.Seal(t.Context())
	b.check(err)
	b.check(root.Archive(t.Context(), true, io.Discard, nil))
	b.check(root.Archive(t.Context(), false, io.Discard, nil))
	look(t, b.node, func(v *store.View) {
		if !ledger.ArchivedAt(v, entries) || book.DetailsHistory.Journal.First(v) == 0 {
			_, why := archive.Border(v)
			t.Fatalf("some of yesterday is not archived: %s", why)
		}
	})
	away := b.archive + ".away"
	b.check(os.Rename(b.archive, away))
	return func() { b.check(os.Rename(away, b.archive)) }
}

// overAUnit is so many rows that all older ones of their journal lie in whole units of the archive.
const overAUnit = store.DropRows + 1

// payOften fills the journals of AEVION's users, such as their notices.
func (b *agedBank) payOften() {
	t, c := b.t, newClient(b.node.URL())
	defer c.close()
	payer := signUp(t, b.node, "payer")
	from, to := openWallet(t, c, payer.token, "from"), openWallet(t, c, signUp(t, b.node, "payee").token, "to")
	must[any](t, c, "POST", "/api/qpaynet/deposit", payer.token, fmt.Sprintf(`{"walletId":%q,"amountKzt":10000}`, from))
	for range overAUnit {
		must[any](t, c, "POST", "/api/qpaynet/transfer", payer.token, fmt.Sprintf(`{"fromWalletId":%q,"toWalletId":%q,"amountKzt":1}`, from, to))
	}
}

// bookOften fills the chain, and the details of the ledger API.
func (b *agedBank) bookOften() {
	t, c := b.t, newClient(b.node.URL())
	defer c.close()
	key := ledgerKey(t, b.node, "filler")
	for name, kind := range map[string]string{"cash": "asset", "sales": "revenue"} {
		must[any](t, c, "POST", "/ledger/v1/accounts", key, fmt.Sprintf(`{"name":%q,"type":%q,"currency":"EUR"}`, name, kind))
	}
	sales := slices.Repeat([]string{`{"date":"2025-01-06","postings":[{"debit":"cash","credit":"sales","amount":1}]}`}, overAUnit)
	must[any](t, c, "POST", "/ledger/v1/transactions/batch", key, `{"transactions":[`+strings.Join(sales, ",")+`]}`)
}

func (b *agedBank) check(err error) {
	b.t.Helper()
	if err != nil {
		b.t.Fatal(err)
	}
}

// business is what the users of one API do at an agedBank.
type business struct {
	*agedBank
	surface api.Surface
	headers map[string]http.Header // of its users, by name
	ids     []string               // of what they have made
	today   func()
}

// joins signs a user up as the scripts of the API do, and returns the id.
func (b *business) joins(name string) string {
	who := account(b.t, b.node, b.surface.Name, name)
	b.headers[name] = who.Header
	return who.Vars[name]
}

// ask makes one request of a user. A write has a key of its own.
func (b *business) ask(name, method, path, body string) (status int, answer []byte) {
	b.t.Helper()
	if b.headers[name] == nil {
		b.joins(name)
	}
	request, err := http.NewRequest(method, b.node.URL()+path, nil)
	b.check(err)
	request.Header = b.headers[name].Clone()
	if method != http.MethodGet {
		request.Header.Set("Content-Type", "application/json")
		request.Header.Set("Idempotency-Key", fmt.Sprintf("%x", fsm.NewRequestID()))
	}
	response, answer, err := apiSend(request, body)
	b.check(err)
	return response.StatusCode, answer
}

// made is the answer to a request that has succeeded.
type made struct {
	*business
	body any
}

// does makes a request that has to succeed, such as "POST /path". The body is a format.
func (b *business) does(name, request, body string, values ...any) made {
	b.t.Helper()
	method, path, _ := strings.Cut(request, " ")
	status, answer := b.ask(name, method, path, fmt.Sprintf(body, values...))
	if status >= http.StatusMultipleChoices {
		b.t.Fatalf("%s of %s answers %d %s", request, name, status, answer)
	}
	m := made{business: b}
	b.check(json.Unmarshal(answer, &m.body))
	return m
}

// text returns the member at a path of names.
func (m made) text(names ...string) string {
	m.t.Helper()
	at := m.body
	for _, name := range names {
		object, _ := at.(map[string]any)
		at = object[name]
	}
	if at == nil {
		m.t.Fatalf("%v has no %v", m.body, names)
	}
	return fmt.Sprint(at)
}

// id is text for an id, with which readsAll then tries the routes.
func (m made) id(names ...string) string {
	m.t.Helper()
	id := m.text(names...)
	m.ids = append(m.ids, id)
	return id
}

// hook is the URL of the API's webhooks.
func (b *business) hook() string { return b.receiver.URL + "/" + b.surface.Name }

// hears waits for a webhook that holds all texts.
func (b *business) hears(texts ...string) {
	b.t.Helper()
	eventually(b.t, fmt.Sprint("a webhook of ", b.surface.Name, " with ", texts), func() bool {
		return slices.ContainsFunc(b.receiver.at("/"+b.surface.Name), func(got received) bool {
			return !slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(got.raw, text) })
		})
	})
}

// readsAll has every user try every GET of the API with every id, and returns the routes that are unavailable.
func (b *business) readsAll() (refused []string) {
	for _, area := range b.surface.Areas {
		for _, route := range area.Routes {
			stream := slices.Contains(route.Spec.Media, "text/event-stream")
			if route.Method != http.MethodGet || route.Spec.Hidden || stream {
				continue
			}
			if pattern := area.Prefix + route.Pattern; b.refuses(pattern) {
				refused = append(refused, pattern)
			}
		}
	}
	return refused
}

func (b *business) refuses(pattern string) bool {
	ids := b.ids
	if !pathParameter.MatchString(pattern) {
		ids = ids[:1]
	}
	for _, id := range ids {
		for name := range b.headers {
			if status, _ := b.ask(name, http.MethodGet, pathParameter.ReplaceAllLiteralString(pattern, id), ""); status >= http.StatusInternalServerError {
				return true
			}
		}
	}
	return false
}
