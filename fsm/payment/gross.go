package payment

import (
	"coffer/fsm"
	"coffer/store"
)

// A bank that books gross debits a payout that it rejects, and credits it again. If the rejection is imported first, the
// customer has the money back before the two lines arrive. The lines then cancel each other, and nothing is posted. Only the
// credit proves that the money is back, so a debit alone stays unmatched and PaidTwice reports it.

// debitsOfPayment indexes the debits that name a payment and were set aside, oldest first, whether or not they still wait.
var debitsOfPayment = store.AddIndex(unmatched, "debits_of_payment", func(u *Unmatched) (store.Pair[store.ID, store.Time], bool) {
	return store.PairOf(u.Payment, u.At), u.Rail == Bank && u.Debit && u.Payment != ""
}).Since(6)

// failedWithoutLines reports whether the payout has gone to the bank and failed there, and no statement line is linked to it.
func (p *Payment) failedWithoutLines(r store.Reader) bool {
	failedAtBank := p.Status == Failed && p.Rail == Bank && p.Out.Batch != 0
	if legacyFailedTakesNoLines(r) || !failedAtBank || p.hasLeft() {
		return false
	}
	_, hasLine := LineOf(r, p.holder(), p.Out.ReturnedBy)
	return !hasLine
}

// isGrossCredit reports whether a line is the bank's credit for a payout that has failed, and may be linked to it.
func (p *Payment) isGrossCredit(r store.Reader, l *Line) bool {
	isItsReturn := l.Reversal && l.Amount == p.Amount && l.Currency == p.Currency
	if !isItsReturn || !p.failedWithoutLines(r) || p.taken(r, l.External) {
		return false
	}
	u, isSetAside := FindUnmatched(r, l.Tenant, Bank, l.External)
	if isSetAside && !u.Waits() {
		return false
	}
	_, isClear := p.grossDebit(r)
	return isClear
}

// grossDebit returns the oldest unmatched debit of a failed payout, which is zero if none has come yet. It reports false if
// a person has to decide, because one of its debits has another amount, is in doubt, or was resolved by staff. For example,
// staff may have charged the debit to the customer, who is then owed the credit.
func (p *Payment) grossDebit(r store.Reader) (oldest Line, isClear bool) {
	if !debitsOfPayment.Ready(r) {
		return Line{}, false
	}
	for _, u := range debitsOfPayment.Scan(r, p.ID, nil) {
		l, _ := LineOf(r, u.Tenant, u.External)
		if u.isCharge(p) && !l.IsPiece {
			continue
		}
		isUntouched := u.Waits() && !u.Reopened && !l.IsPiece && !p.taken(r, u.External)
		isItsDebit := l.Amount == -p.Amount && l.Currency == p.Currency && !l.Reversal && l.Doubt == ""
		if !isUntouched || !isItsDebit {
			return Line{}, false
		}
		if oldest.Number == 0 {
			oldest = l
		}
	}
	return oldest, true
}

// takeGrossLines links a failed payout to its credit, and to its debit if that is waiting. The payout is then as if the
// credit had failed it. The id under which it had failed becomes an alias, so that a file of outcomes with that id stays known.
func (p *Payment) takeGrossLines(ctx *fsm.Context, credit *Line) {
	debit, _ := p.grossDebit(ctx)
	if p.Out.ReturnedBy != "" {
		aliases.Put(ctx, alias{p.holder(), p.Out.ReturnedBy})
	}
	p.Out.Bounced = true
	p.Out.ReturnedBy = credit.External
	p.Out.RefundedBy = ByLine
	p.External = debit.External
	payments.Put(ctx, *p)
	if debit.Number != 0 {
		debit.follow(ctx, Credit{})
	}
}

// hadFailedUnder reports whether an id may be the one under which the payout had failed before takeGrossLines replaced it.
func (p *Payment) hadFailedUnder(r store.Reader, external string) bool {
	tookCredit := !legacyFailedTakesNoLines(r) && p.Out.Bounced && p.Out.RefundedBy == ByLine
	return tookCredit && aliases.Has(r, externalOf(p.holder(), Bank, external))
}

// undoesGrossDebit returns the failed payout whose unmatched debit a credit reverses, if the credit names no payout but has
// the debit's UETR or reference. Banks reuse references, so the result is zero if several recent debits have that id.
func (r *Receipt) undoesGrossDebit(ctx *fsm.Context, tenant string) Payment {
	if legacyFailedTakesNoLines(ctx) || r.Debit || !r.Reversal || r.Payout != "" {
		return Payment{}
	}
	credit, _ := LineOf(ctx, tenant, r.External)
	for _, clue := range credit.opposites() {
		var debit Line
		for l := range Lines(ctx, clue, credit.Day.Plus(-debitDays), credit.Day) {
			if debit.Number != 0 {
				return Payment{}
			}
			debit = l
		}
		if debit.Number == 0 {
			continue
		}
		u, _ := FindUnmatched(ctx, tenant, Bank, debit.External)
		p, _ := payments.Get(ctx, u.Payment)
		if !p.isGrossCredit(ctx, &credit) {
			return Payment{}
		}
		return p
	}
	return Payment{}
}
