package funds

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/store"
)

// Ref names a payout as a subject of screening.
func (t *Transaction) Ref() screening.Ref {
	return screening.Ref{ID: t.ID, Kind: screening.Payout, Tenant: identity.VirtuOZ, Owner: t.User}
}

// screeningAllows reports whether screening lets staff choose an outcome. For a payout that screening holds,
// they may choose only Clear. They may not take money from a customer whom screening stops.
func (t *Transaction) screeningAllows(r store.Reader, o Outcome) bool {
	takesBack := o == Reverse && t.Type != ManualDebit
	approvesDebit := o == Approve && t.Type == ManualDebit
	takes := takesBack || approvesDebit
	isHeld := t.Type == BankPayout && isPending(t) && o != Clear && screening.Holds(r, t.ID)
	if isHeld {
		return false
	}
	takesFromStoppedCustomer := takes && screening.Stops(r, t.User)
	return !takesFromStoppedCustomer
}

// screened follows the case of a payout. Package payment rejects one that its rail has.
func screened(ctx *fsm.Context, c *screening.Change) error {
	t, found := transactions.Get(ctx, c.Ref.ID)
	switch {
	case !found:
		return nil
	case c.Blocks() && !isPending(&t):
		return screening.ErrUnfit
	case c.Rejects() && t.Undecided():
		return t.decline(ctx)
	}
	return Park(ctx, t.ID, c)
}

// Park moves the money that a pending debit holds to ledger.Blocked, or back, if a change asks for that.
func Park(ctx *fsm.Context, id store.ID, c *screening.Change) error {
	if !c.Blocks() && !c.Unblocks() {
		return nil
	}
	t, _ := transactions.Get(ctx, id)
	own, blocked := t.wallet(ctx), house(ledger.Blocked, t.Currency, "")
	posting := ledger.Posting{Debit: blocked, Credit: own, Amount: t.Amount}
	if c.Blocks() {
		posting = ledger.Posting{Debit: own, Credit: blocked, Amount: t.Amount}
	}
	if err := t.release(ctx); err != nil {
		return err
	}
	err := t.book(ctx, posting)
	if err != nil || c.Blocks() {
		return err
	}
	return ledger.SetHold(ctx, t.ID, own, t.Amount)
}
