package payment

import (
	"cmp"
	"iter"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/screening"
	"coffer/store"
)

// Unmatched is money that has come over a rail and that nobody was credited for. It
// waits for a person, who credits it by hand or sends it back. The row stays for good:
// the same money may be stated again.
type Unmatched struct {
	Tenant    string        `cbor:"1,keyasint"`
	Rail      string        `cbor:"2,keyasint"`
	External  string        `cbor:"3,keyasint"`
	Payment   store.ID      `cbor:"4,keyasint,omitempty"` // that it seems to be for
	Reference string        `cbor:"5,keyasint,omitempty"`
	Amount    ledger.Amount `cbor:"6,keyasint"`
	Currency  string        `cbor:"7,keyasint"`
	Reason    string        `cbor:"8,keyasint"` // why nobody was credited
	At        store.Time    `cbor:"9,keyasint"`
	ID        store.ID      `cbor:"10,keyasint"`
	EndedAt   store.Time    `cbor:"11,keyasint,omitempty"` // since then nobody has to look
	EndedBy   store.ID      `cbor:"12,keyasint,omitempty"` // nobody if the rail has taken it back
	Ending    string        `cbor:"13,keyasint,omitempty"` // what became of it, encrypted
	Debit     bool          `cbor:"14,keyasint,omitempty"` // the money has left
	// Cleared is what ClearLine has made of it.
	Cleared ClearAs `cbor:"15,keyasint,omitempty" since:"2"`
	// Transaction stands for it in its ledger: see AsPosted.
	Transaction string `cbor:"16,keyasint,omitempty" since:"3"`
	// Credited is where that transaction has taken a credit, unless its pay-in reference alone has decided that.
	Credited []Portion `cbor:"17,keyasint,omitempty" since:"5"`
	// TakenBack is how much of a credit its payer has got back through recalls that are booked. No return of the line may leave then.
	TakenBack ledger.Amount `cbor:"18,keyasint,omitempty" since:"5"`
	// Reopened says that it was dismissed once, or is Undone. People may have booked its money in another way, so no import books it.
	Reopened bool `cbor:"19,keyasint,omitempty" since:"6"`
	// Undone says that staff have undone its booking or match. The ledger's application may not book it either, because it
	// would repeat the mistake.
	Undone bool `cbor:"20,keyasint,omitempty" since:"6"`
}

// Waits tells that a person still has to look.
func (u *Unmatched) Waits() bool { return u.EndedAt == 0 }

var (
	unmatched = store.NewTable("payment.unmatched", func(u *Unmatched) externalID {
		return externalOf(u.Tenant, u.Rail, u.External)
	})
	unmatchedByID = store.AddUnique(unmatched, "id", func(u *Unmatched) (store.ID, bool) { return u.ID, true })
	// unmatchedBy keeps what waits apart from what has ended.
	unmatchedBy = store.AddIndex(unmatched, "waits", func(u *Unmatched) (standing, bool) {
		return store.PairOf(store.PairOf(store.Text(u.Tenant), waiting(u.Waits())), store.Newest(u.At)), true
	})
)

func waiting(waits bool) store.Text {
	if waits {
		return "waiting"
	}
	return "ended"
}

// setAside keeps a receipt for a person, and tells operators of it once.
func setAside(ctx *fsm.Context, tenant, rail string, r *Receipt, c Credit) {
	if unmatched.Has(ctx, externalOf(tenant, rail, r.External)) {
		return
	}
	u := Unmatched{
		ID: newUnmatchedID(ctx, tenant, r.External, c.Reason), Tenant: tenant, Rail: rail, External: r.External, Payment: c.Payment, Reference: r.Reference,
		Amount: r.Amount, Currency: r.Currency, Reason: c.Reason, At: ctx.Now, Debit: r.Debit,
	}
	unmatched.Put(ctx, u)
	if u.IsScreened() {
		screening.Ask(ctx, u.Ref())
	}
	outbox.Emit(ctx, outbox.Event{Kind: "payment.unmatched", Tenant: tenant, Facts: []fsm.Detail{
		fsm.Text("rail", rail), fsm.Text("externalRef", r.External), fsm.Text("reason", c.Reason),
		fsm.Number("amount", int64(r.Amount)), fsm.Text("currency", r.Currency),
	}})
}

// follow ends the wait for money that its rail has taken back, and begins it again when
// the rail has lost a dispute about it.
func (u Unmatched) follow(ctx *fsm.Context, takenBack ledger.Amount) {
	if u.EndedBy != "" {
		return
	}
	u.EndedAt = 0
	if takenBack >= u.Amount {
		u.EndedAt = ctx.Now
	}
	unmatched.Put(ctx, u)
}

// AllUnmatched visits what waits for a person, or no longer does, newest first.
func AllUnmatched(r store.Reader, tenant string, waits bool, after store.Cursor) iter.Seq2[store.Cursor, Unmatched] {
	return unmatchedBy.Scan(r, store.PairOf(store.Text(tenant), waiting(waits)), after)
}

// Ending is the input of EndUnmatched.
type Ending struct {
	ID     store.ID `cbor:"1,keyasint"`
	Reason string   `cbor:"2,keyasint"` // encrypted
}

// ErrNoUnmatched answers who ends what does not wait.
var ErrNoUnmatched = fsm.Reject(fsm.NotFound, "unmatched_not_found")

// EndUnmatched says what a person has done about money that nobody was credited for. No
// balance changes: the money has been sent back, or it is sent in another way.
var EndUnmatched = fsm.Command[Ending, Unmatched]{
	Name: "payment.end_unmatched/1", Rejects: fsm.Rejections{identity.ErrForbidden, identity.ErrSecondPerson, ErrNoUnmatched, ErrLineScreened, ErrRecallOpen},
	Words: fsm.Words{
		RequestTitle: "Dismissal of a statement line",
		Act:          "close {line:ID} without a booking",
		Button:       "Dismiss the line",
		Warning:      "No balance changes, and the line cannot be booked unless it is reopened.",
		Grave:        true,
		Group:        "money",
	},
	Guard: fsm.Guard[Ending]{
		Roles: []string{identity.Treasurer},
		Staff: dismissalRule,
	},
}

func dismissalRule(r store.Reader, name string, c Ending) (fsm.Rule, error) {
	return LineRule(r, name, UnmatchedByID(r, c.ID))
}

// LineRule is the rule for a task of staff about a waiting line of a ledger.
func LineRule(r store.Reader, name string, u Unmatched) (fsm.Rule, error) {
	rule := fsm.Rule{Subject: string(u.ID)}
	if u.Ledger() != name || !IsBound(r, name) || !u.Waits() {
		return rule, ErrNoUnmatched
	}
	return rule, nil
}

func endUnmatched(ctx *fsm.Context, c Ending) (Unmatched, error) {
	operator := ctx.Actor.Kind == fsm.Operator
	if !operator && !identity.Holds(ctx, ctx.Actor, identity.MoneyAdmin) {
		return Unmatched{}, identity.ErrForbidden
	}
	u, ok := unmatchedByID.Get(ctx, c.ID)
	if !ok || u.Tenant != ctx.Actor.Tenant && !identity.Operates(ctx, ctx.Actor, u.Ledger()) || !u.Waits() {
		return Unmatched{}, ErrNoUnmatched
	}
	if u.Held(ctx, AsDismissed) {
		return Unmatched{}, ErrLineScreened
	}
	if err := u.checkDismissal(ctx); err != nil {
		return Unmatched{}, err
	}
	if !legacyDismissesAlone(ctx) { // A recall that is dismissed no longer holds payouts back.
		if err := EndUnmatched.Agreed(ctx, c); err != nil {
			return Unmatched{}, err
		}
	}
	u.EndedAt, u.EndedBy, u.Ending = ctx.Now, store.ID(ctx.Actor.ID), c.Reason
	unmatched.Put(ctx, u)
	touchLine(ctx, u.Tenant, u.External)
	u.EndRecall(ctx)
	if err := u.closedByHand(ctx); err != nil {
		return Unmatched{}, err
	}
	if operator {
		return u, nil // it stands on the record of operators
	}
	p, _ := Get(ctx, u.Tenant, u.Payment)
	if err := kyc.Unconcerned(ctx, p.Owner); err != nil && p.Owner != "" { // stray money concerns nobody
		return Unmatched{}, err
	}
	identity.Audit(ctx, identity.MoneyTrail, cmp.Or(p.Owner, u.EndedBy), "unmatched_ended",
		fsm.Text("unmatchedId", string(u.ID)), fsm.Text("externalRef", u.External))
	return u, nil
}

// UnmatchedByID returns such money of any tenant. It is zero for an unknown id.
func UnmatchedByID(r store.Reader, id store.ID) Unmatched {
	u, _ := unmatchedByID.Get(r, id)
	return u
}

// GetUnmatched returns such money of a tenant.
func GetUnmatched(r store.Reader, tenant string, id store.ID) (Unmatched, bool) {
	u, ok := unmatchedByID.Get(r, id)
	if !ok || u.Tenant != tenant {
		return Unmatched{}, false
	}
	return u, true
}

// FindUnmatched returns such money by the id that its rail has for it.
func FindUnmatched(r store.Reader, tenant, rail, external string) (Unmatched, bool) {
	return unmatched.Get(r, externalOf(tenant, rail, external))
}
