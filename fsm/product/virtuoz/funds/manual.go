package funds

import (
	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Entry is the input of Enter. Transaction explains its members.
type Entry struct {
	Debit       bool          `cbor:"1,keyasint,omitempty"`
	User        store.ID      `cbor:"2,keyasint"`
	Amount      ledger.Amount `cbor:"3,keyasint"`
	Currency    string        `cbor:"4,keyasint"`
	External    string        `cbor:"5,keyasint"`
	Description string        `cbor:"6,keyasint"`
	Source      store.ID      `cbor:"7,keyasint,omitempty"` // of a credit
}

var byExternal = store.AddUnique(transactions, "external", func(t *Transaction) (store.Text, bool) { return store.Text(t.External), t.Type.Manual() })

// Enter makes a manual credit or debit, which waits for a second person. A credit from outside
// counts as the bank's line of its reference, so no statement credits it again.
var Enter = fsm.Command[Entry, Transaction]{
	Name: "funds.enter/1", Rejects: rbac.Rejections.And(ErrNoCustomer, ErrNotFound, ErrReference, ErrInsufficient, wallet.ErrInactive, payment.ErrStatedBefore),
	Words: fsm.Words{
		Title:        "Manual entry",
		Act:          "enter a manual credit of {sum:Amount} to {user:User}",
		Group:        "money",
		VariantField: "Debit",
		Variants:     map[string]fsm.Words{"true": {Act: "enter a manual debit of {sum:Amount} from {user:User}"}},
	},
}

func enter(ctx *fsm.Context, c Entry) (t Transaction, err error) {
	if err := rbac.EnterTransaction.Require(ctx); err != nil {
		return t, err
	}
	if !isCustomer(ctx, c.User) {
		return t, ErrNoCustomer
	}
	if identity.SamePerson(ctx, c.User, actingUser(ctx)) {
		return t, identity.ErrForbidden
	}
	if _, used := byExternal.Get(ctx, store.Text(c.External)); used {
		return t, ErrReference
	}
	t = begin(ctx, "pay", Transaction{
		User: c.User, Amount: c.Amount, Currency: c.Currency, Reference: Reference{Type: OfEntry}, External: c.External, Description: c.Description,
	})
	if c.Debit {
		t.Type = ManualDebit
		err = t.hold(ctx)
	} else {
		t.Type, t.Source = ManualCredit, c.Source
		err = t.checkCredit(ctx)
	}
	if err == nil && t.Type == ManualCredit && t.Source == "" {
		err = new(t.CreditByHand()).Check(ctx, payment.DayOf(ctx.Now))
	}
	if err != nil {
		return t, err
	}
	if t.isStale(ctx) {
		return t, ErrReference
	}
	t.Approvals.Required = int64(t.people(ctx))
	t.become(ctx, Pending, 0)
	return t, nil
}

// CreditByHand is a manual credit from outside, as it is compared with statement lines.
func (t *Transaction) CreditByHand() payment.CreditByHand {
	return payment.CreditByHand{Holder: identity.VirtuOZ, To: t.User, Amount: t.Amount, Currency: t.Currency, External: t.External}
}

// Lapse says why a manual entry that waits cannot be approved. It is empty for all other transactions.
func (t *Transaction) Lapse(r store.Reader) approval.Lapse {
	if !t.Type.Manual() || !isPending(t) {
		return ""
	}
	return approval.LapseOf(r, t.CreatedBy, rbac.EnterTransaction.Roles...)
}

// checkCredit wants money that is in suspense, or that nothing has credited yet.
func (t *Transaction) checkCredit(r store.Reader) error {
	if t.Source != "" {
		if _, ok := Get(r, t.Source); !ok {
			return ErrNotFound
		}
		return covers(r, house(ledger.Suspense, t.Currency, string(t.Source)), t.Amount, t.Currency)
	}
	fact := payment.Fact{Of: t.newPayment(r), External: t.External}
	if _, reconciled := byLine.Get(r, store.Text(t.External)); reconciled || fact.Check(r) != nil {
		return ErrReference
	}
	return nil
}

// creditByHand posts an approved manual credit.
func (t *Transaction) creditByHand(ctx *fsm.Context) error {
	switch err := t.checkCredit(ctx); {
	case ErrReference.Is(err), t.Source == "" && full(ctx, t.Currency):
		return t.wrongState() // it can only be declined
	case err != nil:
		return err
	case t.Source != "":
		return t.assign(ctx)
	}
	p, err := t.receive(ctx)
	if err != nil {
		return err
	}
	fact := payment.Fact{Of: p, External: t.External}
	return fact.Book(ctx)
}

// assign credits money out of suspense. With the last of it, its review is over.
func (t *Transaction) assign(ctx *fsm.Context) error {
	source, _ := transactions.Get(ctx, t.Source)
	if err := t.credit(ctx, source.suspense()); err != nil {
		return err
	}
	source.carrier(ctx).NoteAssigned(ctx, t.wallet(ctx), t.Amount)
	if source.InSuspense(ctx) > 0 {
		return nil
	}
	return source.endReview(ctx, Clear, "")
}
