package admin

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/outbox"
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/http/service/books"
	"coffer/store"
)

var ledgerCodes = api.Codes{
	book.ErrInvalid.Code:         {Message: "The request is not valid:"},
	book.ErrLedgerExists.Code:    {Message: "A ledger or a tenant of a payment API already has this name. Choose another name."},
	identity.ErrNoKey.Code:       {Message: "No ledger has an API key with this id, or the key is already revoked. To see the keys, run coffer ledger key list NAME."},
	identity.ErrTooManyKeys.Code: {Message: "The ledger already has the maximum of 100 API keys. To revoke one, run coffer ledger key revoke ID."},

	outbox.ErrNoSubscription.Code: {Message: "The ledger has no webhook with this id. To see the webhooks, run coffer ledger webhook list LEDGER."},
}

func (a *area) ledgerRoutes() []api.Route {
	spec := func(summary string, status int, rejections fsm.Rejections) api.Spec {
		return api.Spec{Summary: summary, Auth: api.Require(operator), Status: status, Rejections: rejections}
	}
	return append([]api.Route{
		api.Post("/ledgers", a.createLedger, spec("Create a ledger with a key that reads, writes and closes", http.StatusCreated, book.Create.Rejects)),
		api.Get("/ledgers", ledgers, spec("All ledgers, the built-in ones last", http.StatusOK, nil)),
		api.Post("/ledgers/{name}/keys", a.issueLedgerKey, spec("Make a key of a ledger", http.StatusCreated, book.IssueKey.Rejects)),
		api.Get("/ledgers/{name}/keys", ledgerKeys, spec("The keys of a ledger, newest first", http.StatusOK, fsm.Rejections{book.ErrNoLedger})),
		api.Post("/ledger-keys/{id}/revoke", a.revokeLedgerKey, spec("End a key of a ledger for good", http.StatusOK, book.RevokeKey.Rejects)),
	}, a.webhookRoutes()...)
}

// NewLedger is the request that creates a ledger.
type NewLedger struct {
	Name     string `json:"name" validate:"required"`
	Timezone string `json:"timezone,omitempty" validate:"max=64"`
}

// Check requires a name of one segment, without colons, and a time zone that means the same on every machine. It sets the time
// zone to UTC if none is given.
func (n *NewLedger) Check() *api.Violation {
	if !book.IsName(n.Name) || strings.Contains(n.Name, ":") {
		return &api.Violation{Field: "name", Reason: "must be at most 200 letters, digits, _, . and -, and begin with a letter or digit"}
	}
	n.Timezone = cmp.Or(n.Timezone, "UTC")
	if _, err := books.LoadZone(n.Timezone); err != nil {
		return &api.Violation{Field: "timezone", Reason: err.Error()}
	}
	return nil
}

// LedgerKey describes an API key of a ledger. Key holds the secret text, which only the response that creates the key has.
type LedgerKey struct {
	Ledger    string   `json:"ledger"`
	ID        store.ID `json:"id"`
	Key       string   `json:"key,omitempty"`
	Scopes    []string `json:"scopes"`
	Rate      int64    `json:"rate,omitempty" doc:"Requests a minute"`
	CreatedAt api.Time `json:"createdAt"`
	RevokedAt api.Time `json:"revokedAt,omitzero"`
}

func ledgerKeyOf(k *identity.Key, text string, rate int64) LedgerKey {
	return LedgerKey{cmp.Or(string(k.For), k.Tenant), k.ID, text, k.Scopes, rate, api.Time(k.CreatedAt), api.Time(k.RevokedAt)}
}

func (a *area) createLedger(c *api.Call, in NewLedger) (LedgerKey, error) {
	scopes := identity.NewKey{Scopes: []string{book.Read, book.Write, book.Close}}
	k, text, err := auth.LedgerKeys(a.Tokens).Create(scopes, func(n identity.NewKey) (identity.Key, error) {
		return book.Create.Submit(c, a.Proposer, book.Creation{Name: in.Name, Zone: in.Timezone, Key: n})
	})
	return ledgerKeyOf(&k, text, 0), err
}

// Ledger describes one ledger in the list of all ledgers.
type Ledger struct {
	Name     string `json:"name"`
	BuiltIn  bool   `json:"builtIn"`
	API      string `json:"api"`
	Timezone string `json:"timezone"`

	ClosedThrough string `json:"closedThrough,omitempty" doc:"The last day of its latest closing"`
	Unused        bool   `json:"unused,omitempty" doc:"It has had neither a transaction nor a closing"`
	SwitchedOff   bool   `json:"switchedOff,omitempty" doc:"It is built in, its API is not served, and it has never been used"`
}

// Ledgers is the response that lists all ledgers.
type Ledgers struct {
	Items []Ledger `json:"items"`
}

func ledgers(c *api.Call, _ api.Empty) (out Ledgers, err error) {
	err = c.Read(func(v *store.View) error {
		for l := range book.All(v) {
			out.Items = append(out.Items, ledgerOf(v, l))
		}
		return nil
	})
	return out, err
}

func ledgerOf(v *store.View, l book.Ledger) Ledger {
	line := Ledger{Name: l.Name, BuiltIn: l.BuiltIn(), API: l.API, Timezone: l.Zone}
	line.SwitchedOff = l.BuiltIn() && l.Name == l.API && !isInUse(v, l.API)
	closedThrough := ledger.LockOf(v, l.Name).Through
	if closedThrough != 0 {
		line.ClosedThrough = closedThrough.String()
		return line
	}
	for range ledger.Journal(v, l.Name, ledger.Position{}, ledger.LastDay) {
		return line
	}
	// While the ledger's history is still being indexed, an empty journal does not prove that it is unused.
	line.Unused = l.Ready(v)
	return line
}

type ledgerName struct {
	Name string `path:"name" validate:"max=200"`
}

// NewLedgerKey is the request that creates an API key of a ledger.
type NewLedgerKey struct {
	Scopes []string `json:"scopes" validate:"required,min=1,max=16,dive,oneof=read write close screening bank payout"`
	Rate   int64    `json:"rate,omitempty" validate:"min=0,max=100000000"`
}

type ledgerKeyRequest struct {
	ledgerName
	NewLedgerKey
}

func (a *area) issueLedgerKey(c *api.Call, in ledgerKeyRequest) (LedgerKey, error) {
	scopes := identity.NewKey{Scopes: slices.Compact(slices.Sorted(slices.Values(in.Scopes)))}
	k, text, err := auth.LedgerKeys(a.Tokens).Create(scopes, func(n identity.NewKey) (identity.Key, error) {
		return book.IssueKey.Submit(c, a.Proposer, book.KeyOrder{Ledger: in.Name, Key: n, PerMinute: in.Rate})
	})
	return ledgerKeyOf(&k, text, in.Rate), err
}

// describeKey describes a request for a ledger key, or for a new ledger with its first key, for the second operator. The
// approval creates nothing itself: it lets the requester create the key.
func describeKey(k book.WantedKey) string {
	words := "let the requester create one API key for the ledger " + k.Ledger
	if k.Zone != "" {
		words = "let the requester create the ledger " + k.Ledger + " in the time zone " + k.Zone + ", and its first API key"
	}
	words += ", with the scopes " + strings.Join(k.Scopes, " ")
	if k.PerMinute > 0 {
		words += fmt.Sprintf(" and a limit of %d requests a minute", k.PerMinute)
	}
	return words
}

// LedgerKeys is the response that lists the keys of a ledger, newest first.
type LedgerKeys struct {
	Items []LedgerKey `json:"items"`
}

func ledgerKeys(c *api.Call, in ledgerName) (out LedgerKeys, err error) {
	err = c.Read(func(v *store.View) error {
		l, ok := book.Find(v, in.Name)
		if !ok {
			return book.ErrNoLedger.With(fsm.Text("name", in.Name))
		}
		for _, k := range book.Keys(v, l) {
			out.Items = append(out.Items, ledgerKeyOf(&k, "", book.RateOf(v, k.ID)))
		}
		return nil
	})
	return out, err
}

type ledgerKeyID struct {
	ID store.ID `path:"id" validate:"max=200"`
}

// RevokedKey is the response to the revocation of a ledger's key.
type RevokedKey struct {
	LedgerKey
	Webhooks []Webhook `json:"webhooks,omitempty" doc:"Those that have stopped with the key, and those that have no key and go on"`
}

func (a *area) revokeLedgerKey(c *api.Call, in ledgerKeyID) (RevokedKey, error) {
	k, err := book.RevokeKey.Submit(c, a.Proposer, identity.EndKey{ID: in.ID})
	if err != nil {
		return RevokedKey{}, err
	}
	return RevokedKey{LedgerKey: ledgerKeyOf(&k, "", 0), Webhooks: a.webhooksAfterRevoking(c, &k)}, nil
}
