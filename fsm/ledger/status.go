package ledger

import (
	"math"
	"slices"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/store"
)

// Rejections of named accounts. Their detail "account" is the name.
var (
	ErrFunds    = fsm.Reject(fsm.Conflict, "insufficient_funds") // with "available" as it was before
	ErrFrozen   = fsm.Reject(fsm.Conflict, "account_frozen")
	ErrClosed   = fsm.Reject(fsm.Conflict, "account_closed")
	ErrCeiling  = fsm.Reject(fsm.Conflict, "ceiling_exceeded")
	ErrNotEmpty = fsm.Reject(fsm.Conflict, "account_not_empty")
)

// Signed turns credits less debits into an amount on the side on which the account grows.
func (a *Account) Signed(net Amount) Amount {
	if a.Kind == Asset || a.Kind == Expense {
		return -net
	}
	return net
}

// Free is the balance on the side on which the account grows, less what holds have reserved.
func (a *Account) Free() Amount { return a.Signed(a.Balance()) - a.Pending }

// admits judges a change of what is Free on a named account. A forced one passes limits and freeze.
func (a *Account) admits(r store.Reader, change Amount, forced bool) error {
	refuse := func(why *fsm.Rejection) *fsm.Rejection { return why.With(fsm.Text("account", NameOf(r, a.ID))) }
	switch after, err := a.Free().Plus(change); {
	case a.Flags&Closed != 0:
		return refuse(ErrClosed)
	case err != nil || after == math.MinInt64: // A debt and holds may each fit, and not together.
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

// Room is how far a named account can be raised (sign 1) or lowered (sign -1), after a change that the
// same transaction has made already. A frozen account gives only what that change has brought, unless it is thawed.
// A stopped one gives nothing.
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

// SetStopped marks a named account as Stopped, or takes the mark away.
func SetStopped(ctx *fsm.Context, id store.ID, stopped bool) {
	a, _ := accounts.Get(ctx, id)
	if stopped != (a.Flags&Stopped != 0) {
		a.Flags ^= Stopped
		accounts.Put(ctx, a)
	}
}

// paysCustomerFrom reports whether the prepared transaction lowers an account and raises a liability, while force may not do that
// to an account that staff have frozen. Force still books what the bank has taken.
func (p *Poster) paysCustomerFrom(from *leg) bool {
	gains := func(l leg) bool { return l.account.Kind == Liability && l.net > 0 }
	return from.account.Signed(from.net) < 0 && slices.ContainsFunc(p.legs, gains) && settings.StaffFreezesHold.On(p.ctx)
}
