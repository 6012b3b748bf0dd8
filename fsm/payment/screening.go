package payment

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/store"
)

// Declined is why a payout has failed that screening has rejected. Its owner reads it, so it says no more.
const Declined = "declined"

// Undispatched reports whether a payout is open, and no bank has it.
func (p *Payment) Undispatched() bool {
	return p.Direction == Out && (p.Status == Requested || p.Status == Approved)
}

// Ref names a payout as a subject of screening.
func (p *Payment) Ref() screening.Ref {
	return screening.Ref{ID: p.ID, Kind: screening.Payout, Tenant: p.Tenant, Owner: p.Owner}
}

// Held reports whether screening keeps a payout from going either way.
func (p *Payment) Held(r store.Reader) bool { return p.Undispatched() && screening.Holds(r, p.ID) }

// screenPayee has a payout checked that is new, whose payee has been named since, or that is back from its bank.
func (p *Payment) screenPayee(ctx *fsm.Context, before *Payment) {
	switch {
	case !p.Undispatched():
	case before.ID != "" && (before.Out.Name != p.Out.Name || !before.Undispatched()):
		screening.Ask(ctx, p.Ref())
	case before.ID == "":
		screening.AskOnce(ctx, p.Ref()) // The domain of a carried one may have asked.
	}
}

func screened(ctx *fsm.Context, c *screening.Change) error {
	if c.Ref.Kind == screening.Credit {
		return screenedCredit(ctx, c)
	}
	p, found := payments.Get(ctx, c.Ref.ID)
	switch {
	case !found:
		return nil
	case (c.Blocks() || c.Rejects()) && !p.Undispatched():
		return screening.ErrUnfit
	case c.Rejects():
		return p.release(ctx, Declined, "")
	case p.Carried() || !c.Blocks() && !c.Unblocks():
		return nil
	case p.ReturnsLine():
		return screening.Park(ctx, c, p.Tenant, ledger.System(p.Tenant, ledger.Returning, p.Currency), blockedCredits(p.Tenant, p.Currency), p.Currency, p.Amount)
	}
	account := func(code string) store.ID { return ledger.System(p.Tenant, code, p.Currency) }
	return screening.Park(ctx, c, p.Out.Booking.Module, account(ledger.Leaving), account(ledger.Blocked), p.Currency, p.Amount)
}

func blockedCredits(tenant, currency string) store.ID {
	return ledger.Clearing(tenant, ledger.Blocked, currency, ledger.BlockedCredits)
}
