package funds

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// suspense is where money of a transaction waits that no customer can take.
func (t *Transaction) suspense() store.ID { return house(ledger.Suspense, t.Currency, string(t.ID)) }

// InSuspense is how much of a transaction waits for a manual credit.
func (t *Transaction) InSuspense(r store.Reader) ledger.Amount { return available(r, t.suspense()) }

// Reversible tells that staff may take a transaction back.
func (t *Transaction) Reversible() bool {
	return t.Status == Posted && (t.Type == BankDeposit || t.Type == CryptoDeposit || t.Type.Manual())
}

// reverse takes money of a transaction with two legs back as far as it is there; the rest
// becomes a receivable. What staff have to look at afterwards is flagged.
func (t *Transaction) reverse(ctx *fsm.Context, amount ledger.Amount) error {
	if err := t.unfreeze(ctx); err != nil {
		return err
	}
	back := begin(ctx, "tx", Transaction{Type: Reversal, User: t.User, Amount: amount, Currency: t.Currency, Reference: t.Reference})
	from, to, there := t.Legs[1].Account, t.wayBack(ctx, &back), amount
	if CodeOf(from) != ledger.Payout {
		there = min(amount, available(ctx, from))
	}
	owed := ledger.Posting{Debit: t.receivable(), Credit: to, Amount: amount - there}
	postings := []ledger.Posting{{Debit: from, Credit: to, Amount: there}, owed}
	holder := from
	if t.Type.isOwn() {
		own := t.ownPosting()
		postings = append(postings, ledger.Posting{Debit: own.Credit, Credit: own.Debit, Amount: amount})
		holder = own.Credit
	}
	if err := back.post(ctx, postings...); err != nil {
		return err
	}
	t.become(ctx, Reversed, back.Height)
	if to == back.suspense() || owed.Amount > 0 && back.CreatedBy == "" {
		back.raise(ctx, "")
	}
	if source, ok := transactions.Get(ctx, t.source()); ok && to == source.suspense() {
		source.carrier(ctx).NoteAssigned(ctx, holder, -amount)
		source.raise(ctx, "")
	}
	return nil
}

// wayBack is the account that gets the money of a reversal: that which it came from, unless
// its owner has left, or the bank has recalled what waited there.
func (t *Transaction) wayBack(r store.Reader, back *Transaction) store.ID {
	switch source, _ := transactions.Get(r, t.source()); {
	case source.Status == Reversed:
		return house(ledger.Receivable, t.Currency, "")
	case t.Legs[0].Owner != "" && !isCustomer(r, t.User):
		return back.suspense()
	}
	return t.Legs[0].Account
}
