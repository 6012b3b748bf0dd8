package payment

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/store"
)

// PayoutVersion is the state-machine version since which a line can be cleared AsPayout or AsSplit.
const PayoutVersion = 4

// AsPayout returns the payout whose debit or return a waiting line can be, and what the banks have then charged.
func (u *Unmatched) AsPayout(r store.Reader) (p Payment, charge ledger.Amount, fits bool) {
	p, _ = payments.Get(r, u.Payment)
	l, stated := LineOf(r, u.Tenant, u.External)
	// A payout takes one line each way, so staff may settle the doubt about a line that names it.
	isUndoubted := stated && (l.Doubt == "" || l.Doubt == Doubtful && store.VersionOf(r) >= 5)
	namesPayoutInCurrency := p.Direction == Out && p.Currency == u.Currency
	reversesCredit := u.Debit && l.Reversal
	if !isUndoubted || !namesPayoutInCurrency || u.Reason == ReturnFailed || reversesCredit {
		return Payment{}, 0, false
	}
	charge = -l.Amount - p.Amount
	isOpen, endedBy := p.Status == Submitted, p.External
	if !u.Debit {
		charge = p.Amount - l.Amount
		isOpen, endedBy = isOpen || p.Status == Settled, p.Out.ReturnedBy
	}
	_, hasLine := LineOf(r, u.Tenant, endedBy)
	hasEnded := p.Status == Settled || p.Status == Returned
	wasEndedByOtherLine := hasLine && endedBy != u.External
	wasEndedByHand := hasEnded && !wasEndedByOtherLine
	hasAttachedLine := u.Debit && p.Out.SettledBy == ByLine || !u.Debit && p.Out.RefundedBy == ByLine
	if hasAttachedLine && settings.PayoutsCountOnce.On(r) {
		return p, charge, false
	}
	mayEndPayout := isOpen && charge >= 0
	mayAddCharge := wasEndedByHand && charge > 0
	if !mayEndPayout && !mayAddCharge {
		return p, charge, false
	}
	return p, charge, u.Debit || l.MayReturn(r, &p)
}

// checkNotOfStaff refuses a payout of somebody who asks or approves. Only the staff of AEVION and VirtuOZ can be customers too.
func (u *Unmatched) checkNotOfStaff(ctx *fsm.Context, p *Payment) error {
	rule := platformOf(u.Tenant).ownPayouts
	switch {
	case p.Owner == "":
		return nil
	case rule == refusedUnderFourEyes:
		return kyc.Unconcerned(ctx, p.Owner)
	case rule == alwaysRefused && identity.AmongPeople(ctx, p.Owner, store.ID(ctx.Actor.ID), ctx.Approver):
		return identity.ErrSecondPerson
	}
	return nil
}

// endPayout books a line as its payout's debit or return. With a charge, the line becomes two.
func (u *Unmatched) endPayout(ctx *fsm.Context) (Payment, error) {
	p, charge, fits := u.AsPayout(ctx)
	if !fits {
		return Payment{}, ErrLineUnfit
	}
	if err := u.checkNotOfStaff(ctx, &p); err != nil {
		return Payment{}, err
	}
	l, _ := LineOf(ctx, u.Tenant, u.External)
	if charge != 0 {
		parts := []Line{{Amount: l.Amount + charge, Names: l.Names}, {Amount: -charge}}
		l.divide(ctx, parts)
		fee := parts[1].closed(ctx, AsCharge)
		unmatched.Put(ctx, fee)
		if err := fee.bookOwn(ctx, AsCharge); err != nil {
			return Payment{}, err
		}
		l = parts[0]
		p.passIDToPart(ctx, &l)
	}
	if ctx.Version < 5 {
		return p, l.endPayout(ctx, &p)
	}
	return p, l.Attach(ctx, p.ID)
}

// closed returns the row of a part that the actor clears.
func (l *Line) closed(ctx *fsm.Context, as ClearAs) Unmatched {
	u := l.unmatched()
	u.Reason = OtherAmount
	u.Cleared = as
	u.EndedAt = ctx.Now
	u.EndedBy = store.ID(ctx.Actor.ID)
	return u
}
