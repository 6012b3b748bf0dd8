package book

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Platform is the parent tenant of all ledgers created through the ledger API, which are its partners. It is also the
// module name in their entries.
const Platform = "ledger"

// Ledger is one self-contained set of books.
type Ledger struct {
	Name      string     `cbor:"1,keyasint"` // also the name of the ledger's tenant
	Zone      string     `cbor:"2,keyasint"` // the time zone of the ledger's days; it never changes
	CreatedAt store.Time `cbor:"3,keyasint,omitempty"`
	API       string     `cbor:"4,keyasint"` // the API that writes the ledger: Platform, unless the ledger is built in
}

var ledgers = store.NewTable("book.ledgers", func(l *Ledger) store.Text { return store.Text(l.Name) }).Since(2).Popular()

// BuiltIn reports whether another API owns this ledger. The ledger API can only read such a ledger.
func (l Ledger) BuiltIn() bool { return l.API != Platform }

// Ready reports whether the history of the ledger can be read.
func (l Ledger) Ready(r store.Reader) bool {
	if !ledger.Listed(r) {
		return false
	}
	return !l.BuiltIn() || ledger.Ready(r)
}

// Find returns a ledger, built in or not.
func Find(r store.Reader, name string) (Ledger, bool) {
	if l, own := ledgers.Get(r, store.Text(name)); own || name == Platform || !identity.HasTenant(r, name) {
		return l, own
	}
	return Ledger{Name: name, Zone: ledger.CalendarOf(r).Zone, API: identity.PlatformOf(r, name)}, true
}

// All iterates over the created ledgers in name order, and then over the built-in ledgers.
func All(r store.Reader) iter.Seq[Ledger] {
	return func(yield func(Ledger) bool) {
		for _, l := range ledgers.Scan(r, store.All{}, nil) {
			if !yield(l) {
				return
			}
		}
		builtIn := func(name string) bool {
			l, _ := Find(r, name)
			return yield(l)
		}
		if !builtIn(identity.AEVION) || !builtIn(identity.VirtuOZ) {
			return
		}
		for _, platform := range [...]string{identity.Qash, identity.VaultsPay, identity.MyPayVerse} {
			for range ledger.Supplies(r, platform) { // A platform's own ledger holds bank charges and returns that belong to no partner.
				if !builtIn(platform) {
					return
				}
				break
			}
			for _, t := range identity.Partners(r, platform, nil) {
				if !builtIn(string(t.ID)) {
					return
				}
			}
		}
	}
}

// Rejections of ledgers. Most rejections of this package carry the detail "field", which names the
// request field at fault.
var (
	ErrLedgerExists = fsm.Reject(fsm.Conflict, "ledger_exists")
	ErrNoLedger     = fsm.Reject(fsm.NotFound, "ledger_not_found")
	ErrReadOnly     = fsm.Reject(fsm.Forbidden, "read_only")
	ErrInvalid      = fsm.Reject(fsm.Invalid, "invalid_request") // its detail "reason" says why
)

func field(name string) fsm.Detail { return fsm.Text("field", name) }

func invalid(name, reason string) error {
	return ErrInvalid.With(field(name), fsm.Text("reason", reason))
}

// Creation is the input of Create.
type Creation struct {
	Name string          `cbor:"1,keyasint"`
	Zone string          `cbor:"2,keyasint"`
	Key  identity.NewKey `cbor:"3,keyasint"`
}

// Create creates a ledger under a name that no tenant has, and returns the ledger's first key. Only operators may call
// it. Under dual control it needs a second operator; see AllowKey.
var Create = fsm.Command[Creation, identity.Key]{
	Name: "book.create/1", Since: 2, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrInvalid, ErrLedgerExists},
	Words: fsm.Words{
		Title: "New ledger",
		Act:   "create the ledger {ledger:Name} and {ledgerKey:Name}{scopes:Key.Scopes}",
		Group: "books",
	},
}

func create(ctx *fsm.Context, c Creation) (identity.Key, error) {
	if !identity.Operates(ctx, ctx.Actor, Platform) {
		return identity.Key{}, fsm.ErrNotPermitted
	}
	if !IsName(c.Name) {
		return identity.Key{}, invalid("name", "must be letters, digits, _, . and -")
	}
	if c.Name == Platform || identity.HasTenant(ctx, c.Name) {
		return identity.Key{}, ErrLedgerExists.With(fsm.Text("name", c.Name))
	}
	if err := requireKeyApproval(ctx, WantedKey{Ledger: c.Name, Scopes: c.Key.Scopes, Zone: c.Zone}); err != nil {
		return identity.Key{}, err
	}
	t := identity.Tenant{ID: store.ID(c.Name), Name: c.Name, CreatedAt: ctx.Now, Platform: Platform}
	for !identity.NumberFree(ctx, t.Number) {
		t.Number = ctx.Draw(1_000_000_000)
	}
	ensurePlatform(ctx)
	identity.SavePartner(ctx, t)
	ledgers.Put(ctx, Ledger{Name: c.Name, Zone: c.Zone, CreatedAt: ctx.Now, API: Platform})
	return identity.AddKey(ctx, c.Key, identity.Key{Tenant: c.Name})
}

func ensurePlatform(ctx *fsm.Context) {
	if !identity.HasTenant(ctx, Platform) {
		identity.SavePartner(ctx, identity.Tenant{ID: Platform, Name: "Ledgers", CreatedAt: ctx.Now})
	}
}

// writableLedger returns the name of the ledger that the acting key may change. The HTTP layer has
// already checked the key's scope.
func writableLedger(ctx *fsm.Context) (string, error) {
	if ctx.Actor.Kind != fsm.Key || !ledgers.Has(ctx, store.Text(ctx.Actor.Tenant)) {
		return "", ErrReadOnly
	}
	return ctx.Actor.Tenant, nil
}

// Offset is how many seconds a ledger's time zone is ahead of UTC. The node that receives a request puts the offset
// into the command, because replicas may have different time zone databases.
type Offset int64

// DayAt returns the local date of a time at this offset.
func (o Offset) DayAt(at store.Time) ledger.Day { return ledger.DayOf(at.Add(int64(o) * store.Second)) }

func (o Offset) today(ctx *fsm.Context) ledger.Day { return o.DayAt(ctx.Now) }
