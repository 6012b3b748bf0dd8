package bankimport

import (
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/store"
)

// A customer may pay in the very amount of a payout that comes back by ACH. At a bank that marks its credits for returns by
// their type code, that deposit cannot be the return's credit, so neither has to wait for the other.

// marksACHReturns reports whether the bank has shown that it marks the credits for ACH returns: such a credit waits, or the
// newest returned payout that has its credit has a marked one. It is false if that payout is in an archive that is away.
func marksACHReturns(v *store.View, tenant string) bool {
	var unreadable error
	defer store.CatchArchiveError(&unreadable)
	for _, u := range payment.AllUnmatched(v, tenant, true, nil) {
		if u.Reason == payment.ACHReturn {
			return true
		}
	}
	for _, status := range []payment.Status{payment.Returned, payment.Failed} {
		for _, p := range payment.ByStatus(v, tenant, payment.Out, status, nil) {
			if p.Out.ACH.ReturnedIn.ID != 0 && !p.AwaitsReturn(v) {
				return hasMarkedCredit(v, tenant, &p)
			}
		}
	}
	return false
}

func hasMarkedCredit(v *store.View, tenant string, p *payment.Payment) bool {
	day := p.Out.ACH.ReturnedIn.Day
	clue := payment.Clue{Tenant: tenant, Currency: p.Currency, Amount: p.Amount}
	for l := range payment.Lines(v, clue, day.Plus(-payment.NearDays), day.Plus(payment.NearDays)) {
		if l.ReturnSum != 0 {
			return true
		}
	}
	return false
}

// marksACHReturns also counts a marked credit in the file.
func (p *planner) marksACHReturns(sources []*source) bool {
	hasMarked := func(s *source) bool {
		return slices.ContainsFunc(s.items, func(it item) bool { return it.isACHReturn })
	}
	return slices.ContainsFunc(sources, hasMarked) || marksACHReturns(p.view, p.tenant)
}

func isInFileOfReturns(p payment.Payment) bool { return p.Out.ACH.ReturnedIn.ID != 0 }

// withoutACHReturns leaves out the transactions that a file of returns has posted. The bank credits those in full, so
// they are no part or sum of deposits, and doubtManualReturns has dealt with the credits of their very amount.
func (p *planner) withoutACHReturns(posted []book.Unstated, since payment.Day) []book.Unstated {
	if _, sendsACH := payment.OriginatorOf(p.view, p.tenant); !sendsACH || len(posted) == 0 {
		return posted
	}
	isReturn := map[uint64]bool{}
	for _, payout := range payment.UnstatedReturns(p.view, p.tenant, since) {
		if isInFileOfReturns(payout) && payout.Out.ReturnTransaction != "" {
			isReturn[ledger.HeightOf(payout.Out.ReturnTransaction)] = true
		}
	}
	return slices.DeleteFunc(posted, func(u book.Unstated) bool { return isReturn[u.Height] })
}
