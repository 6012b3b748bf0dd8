package payment

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/store"
)

// Declined is the failure reason of a payout that screening has rejected. The payout's owner can read the reason, so it does
// not mention screening.
const Declined = "declined"

// Undispatched reports whether a payout is open, and no bank has it.
func (p *Payment) Undispatched() bool {
	awaitsSubmission := p.Status == Requested || p.Status == Approved
	return p.Direction == Out && awaitsSubmission
}

// Ref names a payout as a subject of screening.
func (p *Payment) Ref() screening.Ref {
	return screening.Ref{ID: p.ID, Kind: screening.Payout, Tenant: p.Ledger(), Owner: p.Owner}
}

// Held reports whether screening holds an undispatched payout, so that it can be neither sent to the bank nor refunded.
func (p *Payment) Held(r store.Reader) bool { return p.Undispatched() && screening.Holds(r, p.ID) }

// screenPayee requests a screening check of an undispatched payout if the payout is new, if its payee's name has changed, or
// if it has been taken back out of a batch.
func (p *Payment) screenPayee(ctx *fsm.Context, before *Payment) {
	if !p.Undispatched() {
		return
	}
	isNew := before.ID == ""
	hasOtherName := before.Out.Name != p.Out.Name
	isBackFromBank := !before.Undispatched()
	switch {
	case isNew:
		screening.AskOnce(ctx, p.Ref()) // If another domain carries the payout, that domain may have asked already.
	case hasOtherName, isBackFromBank:
		screening.Ask(ctx, p.Ref())
	}
}

func screened(ctx *fsm.Context, c *screening.Change) error {
	if c.Ref.Kind == screening.Credit {
		return screenedCredit(ctx, c)
	}
	p, found := payments.Get(ctx, c.Ref.ID)
	stopsPayout := c.Blocks() || c.Rejects()
	changesBlock := c.Blocks() || c.Unblocks()
	switch {
	case !found:
		return nil
	case stopsPayout && !p.Undispatched():
		return screening.ErrUnfit
	case c.Rejects():
		if err := p.checkRefund(ctx, screening.ErrUnfit); err != nil {
			return err
		}
		return p.release(ctx, Declined, "")
	case p.Carried() || !changesBlock:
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
