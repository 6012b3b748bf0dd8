package funds

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// ReviewStatus is the state of a review. It is empty where there has been none.
type ReviewStatus string

// The states of a review. What was resolved may be flagged again.
const (
	Flagged  ReviewStatus = "flagged"
	Resolved ReviewStatus = "resolved"
)

// Mismatch is the reason of flags that nobody has asked for.
const Mismatch = "mismatch"

// Review is the latest doubt about a transaction. The customer never learns of it.
type Review struct {
	Status ReviewStatus  `cbor:"1,keyasint,omitempty"`
	Reason string        `cbor:"2,keyasint,omitempty"`
	Note   string        `cbor:"3,keyasint,omitempty"` // encrypted
	Held   ledger.Amount `cbor:"4,keyasint,omitempty"`
	By     store.ID      `cbor:"5,keyasint,omitempty"` // who has given it its status
	At     store.Time    `cbor:"6,keyasint,omitempty"`
}

// Doubt is the input of Flag.
type Doubt struct {
	ID     store.ID `cbor:"1,keyasint"`
	Reason string   `cbor:"2,keyasint"`
	Note   string   `cbor:"3,keyasint"` // encrypted
	Hold   bool     `cbor:"4,keyasint,omitempty"`
}

// Flag marks a transaction for a second person, and may hold what is left of it in wallets.
// While it is flagged it is not approved, and goes into no file for the bank.
var Flag = fsm.Command[Doubt, Transaction]{
	Name: "funds.flag/1", Rejects: rbac.FlagTransaction.Rejections().And(ErrNotFound, member.ErrState),
	Words: fsm.Words{Title: "Flag on a transaction", Act: "flag transaction {transaction:ID}", Group: "money"},
}

func flag(ctx *fsm.Context, c Doubt) (Transaction, error) {
	t, err := find(ctx, rbac.FlagTransaction, c.ID)
	switch {
	case err != nil:
		return t, err
	case isFlagged(&t):
		return t, member.InState(Flagged)
	case t.Status == Declined, t.Status == Reversed:
		return t, t.wrongState()
	}
	review := Review{Reason: c.Reason, Note: c.Note, By: actingUser(ctx)}
	if c.Hold {
		if review.Held, err = t.freeze(ctx); err != nil {
			return t, err
		}
	}
	t.beginReview(ctx, review)
	t.audit(ctx, string(Flagged), c.Note)
	return t, nil
}

// find returns a transaction to staff who are permitted, and whom it does not concern.
func find(ctx *fsm.Context, p *rbac.Permission, id store.ID) (Transaction, error) {
	if err := p.Require(ctx); err != nil {
		return Transaction{}, err
	}
	t, ok := Get(ctx, id)
	if !ok || t.ConcernsPerson(ctx, actingUser(ctx)) {
		return t, ErrNotFound
	}
	return t, nil
}

// audit keeps a note for good, on the trail of its writer: a review shows only the latest.
func (t *Transaction) audit(ctx *fsm.Context, action, note string) {
	identity.Audit(ctx, identity.MoneyTrail, actingUser(ctx), "transaction_"+action, fsm.Text("transactionId", string(t.ID)), fsm.Text("reason", note))
}

// raise flags a mismatch, unless staff look at the transaction already.
func (t *Transaction) raise(ctx *fsm.Context, by store.ID) {
	if !isFlagged(t) {
		t.beginReview(ctx, Review{Reason: Mismatch, By: by})
	}
}

func (t *Transaction) beginReview(ctx *fsm.Context, r Review) {
	r.Status, r.At = Flagged, ctx.Now
	t.Review = r
	payment.Withhold(ctx, t.ID, 1)
	t.note(ctx, fsm.Text("review", string(Flagged)), fsm.Text("reason", r.Reason), fsm.Number("held", int64(r.Held)))
}

func (t *Transaction) endReview(ctx *fsm.Context, outcome Outcome, note string) error {
	if err := t.unfreeze(ctx); err != nil {
		return err
	}
	t.WriteOff = approval.Count{}
	t.Review = Review{Status: Resolved, Reason: t.Review.Reason, Note: note, By: actingUser(ctx), At: ctx.Now}
	payment.Withhold(ctx, t.ID, -1)
	t.note(ctx, fsm.Text("review", string(Resolved)), fsm.Text("outcome", string(outcome)))
	return nil
}

// holdOn names the hold of a review on a wallet.
func (t *Transaction) holdOn(leg Leg) store.ID { return t.ID + "/" + leg.Account }

// credited are the legs that have brought money into wallets.
func (t *Transaction) credited() []Leg {
	return slices.DeleteFunc(slices.Clone(t.Legs), func(leg Leg) bool { return leg.Owner == "" || leg.Net < 0 })
}

func (t *Transaction) freeze(ctx *fsm.Context) (held ledger.Amount, err error) {
	for _, leg := range t.credited() {
		rest := min(leg.Net, available(ctx, leg.Account))
		held, err = held+rest, cmp.Or(err, ledger.SetHold(ctx, t.holdOn(leg), leg.Account, rest))
	}
	return held, err
}

func (t *Transaction) unfreeze(ctx *fsm.Context) (err error) {
	for _, leg := range t.credited() {
		err = cmp.Or(err, ledger.SetHold(ctx, t.holdOn(leg), leg.Account, 0))
	}
	t.Review.Held = 0
	return err
}
