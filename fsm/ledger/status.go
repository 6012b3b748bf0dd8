package ledger

import (
	"math"
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// Rejections of named accounts. Their detail "account" holds the account's name.
var (
	ErrFunds    = fsm.Reject(fsm.Conflict, "insufficient_funds") // its detail "available" is the amount before the change
	ErrFrozen   = fsm.Reject(fsm.Conflict, "account_frozen")
	ErrClosed   = fsm.Reject(fsm.Conflict, "account_closed")
	ErrCeiling  = fsm.Reject(fsm.Conflict, "ceiling_exceeded")
	ErrNotEmpty = fsm.Reject(fsm.Conflict, "account_not_empty")
)

// Signed converts an amount of credits less debits to the account's normal side, so that a positive result raises the
// balance. The normal side is debit for assets and expenses, and credit for all other accounts.
func (a *Account) Signed(net Amount) Amount {
	if a.Kind == Asset || a.Kind == Expense {
		return -net
	}
	return net
}

// Free returns the balance on the account's normal side, less what holds have reserved.
func (a *Account) Free() Amount { return a.Signed(a.Balance()) - a.Pending }

// admits checks whether the Free amount of a named account may change by the given amount, and returns a rejection if
// not. A forced change overrides the limits and freezes. It still cannot touch a closed account or lower a stopped one.
func (a *Account) admits(r store.Reader, change Amount, forced bool) error {
	refuse := func(why *fsm.Rejection) *fsm.Rejection { return why.With(fsm.Text("account", NameOf(r, a.ID))) }
	switch after, err := a.Free().Plus(change); {
	case a.Flags&Closed != 0:
		return refuse(ErrClosed)
	case err != nil || after == math.MinInt64: // A negative balance and the holds can overflow together, though each fits.
		return refuse(ErrTooLarge)
	case change > 0 && a.Flags&Capped != 0 && !forced && change > a.Room(r, 1, 0, false):
		return refuse(ErrCeiling)
	case change < 0 && a.Flags&Stopped != 0:
		return refuse(ErrFrozen)
	case change >= 0 || forced:
		return nil
	case a.Flags&Freezes != 0:
		return refuse(ErrFrozen)
	case a.Flags&NoOverdraft != 0 && a.Spendable(r) < -change-a.CreditLimit:
		return NamingRecall(refuse(ErrFunds).With(fsm.Number("available", int64(a.Spendable(r)))), a.Withheld(r))
	}
	return nil
}

// Room returns how far the balance of a named account can still be raised (sign 1) or lowered (sign -1). The argument
// change is what earlier postings of the same transaction have already added to the balance. A frozen account can be
// lowered only by as much as change has added, unless thawed is true. A stopped account cannot be lowered at all.
func (a *Account) Room(r store.Reader, sign, change Amount, thawed bool) Amount {
	room := Amount(math.MaxInt64)
	if sign > 0 && a.Flags&Capped != 0 {
		room = a.Ceiling.PlusCapped(-a.Signed(a.Balance())).PlusCapped(-change)
	}
	if sign < 0 && a.Flags&NoOverdraft != 0 {
		room = a.Spendable(r).PlusCapped(change).PlusCapped(a.CreditLimit)
	}
	if sign < 0 && a.Flags&Freezes != 0 && !thawed {
		room = min(room, change)
	}
	if sign < 0 && a.Flags&Stopped != 0 {
		room = 0
	}
	return max(room, 0)
}

// Restrict stores the status and the limits of a named account that the
// caller has just read and changed. It refuses to close an account that has a balance or holds.
func Restrict(ctx *fsm.Context, a *Account) error {
	isEmpty := a.Balance() == 0 && a.Pending == 0
	if a.Flags&Closed != 0 && !isEmpty {
		return ErrNotEmpty.With(fsm.Text("account", NameOf(ctx, a.ID)))
	}
	a.save(ctx)
	return nil
}

// SetStopped sets or clears the flag Stopped on a named account.
func SetStopped(ctx *fsm.Context, id store.ID, stopped bool) {
	a, _ := accounts.Get(ctx, id)
	if stopped != (a.Flags&Stopped != 0) {
		a.Flags ^= Stopped
		accounts.Put(ctx, a)
	}
}

// paysCustomerFrom reports whether the transaction being prepared lowers the account of the leg from and raises a
// liability, which is money owed to a customer. Prepare does not let such a transaction be forced on an account that
// staff have frozen. A forced transaction can still book money that the bank has taken from that account, because that
// raises no liability.
func (p *Poster) paysCustomerFrom(from *leg) bool {
	gains := func(l leg) bool { return l.account.Kind == Liability && l.net > 0 }
	return from.account.Signed(from.net) < 0 && slices.ContainsFunc(p.legs, gains) && !LegacyKeysOverrideStaffFreezes(p.ctx)
}
