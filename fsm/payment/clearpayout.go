package payment

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/store"
)

// payoutVersion is the state-machine version since which a line can be cleared AsPayout or AsSplit.
const payoutVersion = 4

// AsPayout reports whether an unmatched line can be cleared as the debit or the return of the payout that it names. It also
// returns that payout, and the difference between the two amounts, which counts as the banks' charge.
func (u *Unmatched) AsPayout(r store.Reader) (p Payment, charge ledger.Amount, fits bool) {
	p, _ = payments.Get(r, u.Payment)
	l, stated := LineOf(r, u.Tenant, u.External)
	// A payout accepts only one debit and one return, so it cannot be booked twice. Staff may therefore
	// match it even with a line that is suspected of being a duplicate.
	isUndoubted := stated && (l.Doubt == "" || l.Doubt == Doubtful && !legacyBarsDoubtfulFromPayouts(r))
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
	if hasAttachedLine && !legacyTakesSecondLine(r) {
		return p, charge, false
	}
	mayEndPayout := isOpen && charge >= 0
	mayAddCharge := wasEndedByHand && charge > 0
	if !mayEndPayout && !mayAddCharge {
		return p, charge, false
	}
	return p, charge, u.Debit || l.MayReturn(r, &p)
}

// checkNotOfStaff rejects a payout that belongs to the requester or the approver, as the platform's ownPayouts rule demands.
// Only at AEVION and VirtuOZ can staff also be customers.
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

// endPayout books a line as the debit or the return of the payout that it names. If the banks have taken a charge, the line
// is divided into one part for the payout and one for the charge.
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
	if legacyAttachesWithoutRules(ctx) {
		return p, l.endPayout(ctx, &p)
	}
	return p, l.Attach(ctx, p.ID)
}

// closed returns an Unmatched row for the line, marked as cleared by the current actor. It does not store the row.
func (l *Line) closed(ctx *fsm.Context, as ClearAs) Unmatched {
	u := l.unmatched()
	u.Reason = OtherAmount
	u.Cleared = as
	u.EndedAt = ctx.Now
	u.EndedBy = store.ID(ctx.Actor.ID)
	return u
}
