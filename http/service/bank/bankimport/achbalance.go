package bankimport

import (
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// With round amounts, some part of a file less some returns fits almost any debit. So at a bank that nets returns, a debit's
// amount proves little. What does prove is a balance: the debits through a day equal all payouts that were due by then,
// less all returns that have no credit.

// netsReturns reports whether the bank has netted one of its last returns in a debit. It is false without the archive.
func (a *achSums) netsReturns() (nets bool) {
	const maxRead = 20
	var unreadable error
	defer store.CatchArchiveError(&unreadable)
	for _, status := range []payment.Status{payment.Returned, payment.Failed} {
		read := 0
		for _, p := range payment.ByStatus(a.view, a.tenant, payment.Out, status, nil) {
			read++
			if read > maxRead {
				break
			}
			if p.Out.ACH.ReturnedIn.ID != 0 && a.hasNettedCredit(&p) {
				return true
			}
		}
	}
	return a.tried.hasNetted
}

// hasNettedCredit reports whether a debit near the day of a payout's return has a credit of its amount as a part.
func (a *achSums) hasNettedCredit(p *payment.Payment) bool {
	day := p.Out.ACH.ReturnedIn.Day
	clue := payment.Clue{Tenant: a.tenant, Currency: p.Currency, Amount: p.Amount}
	for l := range payment.Lines(a.view, clue, day.Plus(-payment.NearDays), day.Plus(payment.NearDays)) {
		if whole, _ := payment.LineAt(a.view, a.tenant, l.Entry); whole.Amount < 0 {
			return true
		}
	}
	return false
}

// matchBalance matches the debits through the first day on which they balance, and reports whether there is one.
func (m *achMatching) matchBalance() bool {
	set := slices.DeleteFunc(slices.Clone(m.debits), func(d *achDebit) bool { return d.pays != nil || len(m.choices[d.achKind].exact) == 0 })
	var debited ledger.Amount
	for i, d := range set {
		debited += d.amount
		if i < len(set)-1 && set[i+1].day == d.day {
			continue
		}
		open, sum, hasReturns := m.openThrough(d.day)
		if sum != debited || !hasReturns && !m.calendar.nets() {
			continue
		}
		ways := coverExactly(m.choicesOf(set[:i+1]), open)
		for k, w := range ways {
			set[k].take(w)
		}
		if ways != nil {
			return true
		}
	}
	return false
}

// openThrough returns the payouts that the bank should have debited through a day, and the returns that it should have
// netted. Unless the bank is known to debit a file when it is due, that includes every file that was made by then.
func (m *achMatching) openThrough(day payment.Day) (open map[*achShare]bool, sum ledger.Amount, hasReturns bool) {
	open = map[*achShare]bool{}
	for _, s := range m.returns {
		if !s.isTaken && s.returnedIn.Day <= day {
			open[s] = true
			sum += s.amount
			hasReturns = true
		}
	}
	if !hasReturns && !m.calendar.nets() {
		return nil, 0, false
	}
	for _, f := range m.calendar.awaited {
		if !f.whole.mayBeDebitedOn(day) {
			continue
		}
		for _, s := range f.passed.whole.shares {
			isDue := f.dues[s.group] <= day || m.calendar.timing() != debitsWhenDue
			if isDue && !s.isTaken {
				open[s] = true
				sum += s.amount
			}
		}
	}
	return open, sum, hasReturns
}

// coverExactly returns a way for each debit, such that these ways have just the open payouts and returns, or else nil. The
// debits must have the sum of those.
func coverExactly(choices []*achChoice, open map[*achShare]bool) []*achWay {
	isOther := func(s *achShare) bool { return !open[s] }
	c := newACHCover(choices)
	c.waysOf = func(choice *achChoice) []*achWay { return choice.exact }
	c.isFit = func(w *achWay) bool { return !slices.ContainsFunc(w.parts, isOther) }
	c.isDone = func() bool { return len(c.isUsed) == len(open) }
	if !c.search(0) {
		return nil
	}
	return c.ways
}
