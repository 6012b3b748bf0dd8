// Package ledger is Coffer's own API. It serves the accounts, transactions and holds of a ledger to callers that have
// one of its keys. It only translates between HTTP and commands; the rules are in fsm/ledger and fsm/ledger/book.
package ledger

import (
	"cmp"
	"slices"
	"strings"
	"sync"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/http/api/clock"
	"coffer/http/api/openapi"
	"coffer/http/service/books"
	"coffer/http/service/testbed"
	"coffer/store"
)

// Prefix is the path prefix of all routes of the ledger API.
const Prefix = "/ledger/v1"

const scheme = "ledgerKey"

// anonymousRate is how many requests a minute an address may make without a valid key.
const anonymousRate = 600

type area struct {
	api.Services
	testbed    testbed.Testbed
	targets    func() *webhookTargets
	prover     books.Prover
	mergeLocks *stripedLock
	zones      sync.Map // caches the name of each ledger's time zone, which never changes, by ledger name
	rates      sync.Map // caches each key's rate limit, an int that never changes, by key id
}

// New returns the ledger API without the test routes.
func New(s api.Services) api.Surface { return NewWithTestbed(s, nil) }

// NewWithTestbed returns the ledger API. If tests is not nil, the API also has the routes below /test, which control the test
// clock and the test bank.
func NewWithTestbed(s api.Services, tests testbed.Testbed) api.Surface {
	a := &area{Services: s, testbed: tests, mergeLocks: newStripedLock(), prover: books.Prover{Services: s}, targets: api.Settings(s, readWebhookTargets)}
	parts := []api.Area{
		part("accounts", a.accountRoutes(), a.statementRoutes(), a.balanceRoutes(), a.currencyRoutes()),
		part("transactions", a.postingRoutes(), a.transactionRoutes()),
		part("holds", a.holdRoutes()),
		part("events", a.eventRoutes(), a.changeRoutes(), a.webhookRoutes(), a.webhookChangeRoutes()),
		part("books", a.reportRoutes(), a.financialRoutes(), a.periodRoutes()),
		part("screening", a.partyRoutes(), a.screeningRoutes(), a.caseRoutes()),
		part("bank", a.bankRoutes(), a.bankAccountRoutes(), a.virtualAccountRoutes(), a.lineRoutes(), a.payoutRoutes()),
		chainPart(s),
		part("documents"),
	}
	parts[len(parts)-1].Routes = []api.Route{api.HealthRoute()}
	parts[3].Tellers = map[string]api.Teller{book.Published: a.webhookMessages}
	parts[3].Events = describedEvents
	served := tags
	if tests != nil {
		parts = append(parts, a.testPart())
		served = append(slices.Clip(tags), testTag)
	}
	surface := api.Surface{
		Name: book.Platform, Title: "Coffer ledger API", Tenant: book.Platform, Areas: parts, Limits: a.limit, Webhooks: webhooks,
		Schemes: []api.Scheme{auth.LedgerKeys(s.Tokens).Scheme(scheme), auth.SnapshotScheme(snapshotScheme, s.Tokens, func() time.Time { return clock.Now(s.Reader) })},
	}
	introduce(&surface)
	openapi.Serve(&surface, openapi.Served{Area: "ledger-documents", Pattern: "/openapi.json", Options: func(string) openapi.Options {
		return openapi.Options{Title: surface.Title, Version: s.Version, Description: description + otherAPIs, Tags: served, Servers: []string{"/"}}
	}})
	return surface
}

const description = "A double-entry ledger for any product. The key names the ledger; `coffer ledger create NAME` prints the first. " +
	"Amounts are integers of minor units. Every write takes Idempotency-Key and dryRun. A field that is null counts as absent, unless its " +
	"description says otherwise. A repeat of an accepted request, under the same Idempotency-Key, is never refused for a null. " +
	"An error response may also carry the headers that are listed for a success."

var tags = []openapi.Tag{
	{Name: "accounts", Description: "Accounts with their balances at any date and their statements, and currencies"},
	{Name: "transactions", Description: "Postings, batches, reversals and receipts"},
	{Name: "holds", Description: "Money that is reserved until it is captured, released or expires"},
	{Name: "events", Description: "All that has happened, by cursor or by webhook"},
	{Name: "books", Description: "Trial balance, financial statements, journal, closed periods and the proofs of their balances"},
	{Name: "screening", Description: "Parties and payees that are checked against sanctions lists, and the cases that follow"},
	{Name: "bank", Description: "The bank accounts that coffer payment bind has given a ledger, with their lines, payouts and reconciliation"},
	{Name: "chain", Description: "The signed checkpoint of the installation's hash chain and its proofs, and an auditor's snapshot"},
	{Name: "documents", Description: "This document, and the health of the API"},
}

// unknownInPath holds the rejection for an id or a name in a path that identifies nothing. Its key is
// the first segment of the path.
var unknownInPath = map[string]*fsm.Rejection{
	"accounts":     book.ErrNoAccount.With(fsm.Text("field", "name")),
	"currencies":   errNoCurrency.With(fsm.Text("field", "code")),
	"transactions": book.ErrNoTransaction.With(fsm.Text("field", "id")),
	"holds":        ledger.ErrNoHold.With(fsm.Text("field", "id")),
	"parties":      book.ErrNoParty.With(fsm.Text("field", "id")),
	"screenings":   book.ErrNoScreening.With(fsm.Text("field", "id")),
	"cases":        screening.ErrNoCase.With(fsm.Text("field", "id")),
	"bank":         book.ErrNoLine.With(fsm.Text("field", "id")),
	"payouts":      payment.ErrNoPayout.With(fsm.Text("field", "id")),
	"webhooks":     outbox.ErrNoSubscription.With(fsm.Text("field", "id")),
}

// part builds a route group with the given OpenAPI tag. Every route gets the ledger key as its authentication. Unless a route
// names another scope, a read needs the scope read and a write the scope write.
func part(tag string, routes ...[]api.Route) api.Area {
	a := api.Area{
		Name: "ledger-" + tag, Prefix: Prefix, KeyPrefix: auth.LedgerKeyPrefix, Tag: tag, Routes: slices.Concat(routes...),
		Envelope: envelope{}, ProblemMedia: api.ProblemDetailsMedia, Codes: codes, StrictFields: true, StrictQuery: true,
	}
	for i := range a.Routes {
		spec := &a.Routes[i].Spec
		spec.Auth = api.Require(scheme).Refusing(identity.KeyRejections...)
		if first, _, _ := strings.Cut(a.Routes[i].Pattern[1:], "/"); spec.NotFound == nil && strings.Contains(a.Routes[i].Pattern, "{") {
			spec.NotFound = unknownInPath[first]
		}
		if a.Routes[i].Writes() {
			spec.Scope = cmp.Or(spec.Scope, book.Write)
		}
		spec.Scope = cmp.Or(spec.Scope, book.Read)
	}
	return a
}

// limit returns the rate limit of a caller. A valid key is limited only if the operator has given it a rate.
func (a *area) limit(_ api.Rate, who *fsm.Actor) api.Limit {
	if who.Kind == fsm.Anonymous {
		return api.Limit{Requests: anonymousRate}
	}
	rate, known := a.rates.Load(who.ID)
	if !known {
		v := a.Latest()
		defer v.Close()
		if _, exists := book.OfKey(v, store.ID(who.ID)); !exists {
			return api.Limit{Requests: anonymousRate}
		}
		rate = int(book.RateOf(v, store.ID(who.ID)))
		a.rates.Store(who.ID, rate)
	}
	return api.Limit{Requests: rate.(int), ByUser: true}
}

// read calls show with a view of the state and the ledger of the caller's key.
func read(c *api.Call, show func(v *store.View, l book.Ledger) error) error {
	return books.Read(c, withLedger(c, show))
}

// readAgain is like read, for a request that has already submitted a command, after which api.Call.Read may no longer be
// allowed. It does not authorize the key again, because the request has checked it by then.
func (a *area) readAgain(c *api.Call, show func(v *store.View, l book.Ledger) error) error {
	return a.Reader.Read(c, fsm.Linearizable, withLedger(c, show))
}

// readFunc is read or readAgain.
type readFunc func(c *api.Call, show func(v *store.View, l book.Ledger) error) error

func withLedger(c *api.Call, show func(v *store.View, l book.Ledger) error) func(*store.View) error {
	return func(v *store.View) error {
		l, ok := book.OfKey(v, store.ID(c.Actor().ID))
		if !ok {
			return identity.ErrInvalidKey
		}
		return show(v, l)
	}
}

// readHistory is like read, for handlers that need the index of account lines. It returns
// ledger.ErrNotReady until that index is built.
func readHistory(c *api.Call, show func(v *store.View, l book.Ledger) error) error {
	return read(c, func(v *store.View, l book.Ledger) error {
		if !l.Ready(v) {
			return ledger.ErrNotReady
		}
		return show(v, l)
	})
}

// offset returns how far the time zone of the caller's ledger is ahead of UTC. It is for writes, and refuses a built-in ledger.
func (a *area) offset(c *api.Call) (book.Offset, error) {
	zone, known := a.zones.Load(c.Actor().Tenant)
	if !known {
		v := a.Latest()
		l, found := book.Find(v, c.Actor().Tenant)
		if v.Close(); !found {
			return 0, book.ErrReadOnly // The key of a built-in ledger has a tenant under which no ledger is stored.
		}
		zone, _ = a.zones.LoadOrStore(l.Name, l.Zone)
	}
	return books.OffsetAt(zone.(string), c.Time())
}
