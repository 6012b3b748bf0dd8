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

// achNetting is how a bank has given the money of its last returns back.
type achNetting int

const (
	nettingUnknown achNetting = iota
	creditsReturns            // each had a credit of its own, or one for a sum of returns
	netsReturns               // at least one was taken off a debit
)

// learnNetting looks at the last returns. It learns nothing from those that are in an archive which is away.
func (a *achSums) learnNetting() (netting achNetting) {
	const maxRead = 20
	if a.tried.hasNetted {
		return netsReturns
	}
	var unreadable error
	defer store.CatchArchiveError(&unreadable)
	for _, status := range []payment.Status{payment.Returned, payment.Failed} {
		read := 0
		for _, p := range payment.ByStatus(a.view, a.tenant, payment.Out, status, nil) {
			read++
			if read > maxRead || netting == netsReturns {
				break
			}
			if p.Out.ACH.ReturnedIn.ID != 0 && !p.AwaitsReturn(a.view) {
				netting = a.nettingOf(&p)
			}
		}
	}
	return netting
}

// nettingOf looks for a debit near the day of a payout's return that has a credit of its amount as a part.
func (a *achSums) nettingOf(p *payment.Payment) achNetting {
	day := p.Out.ACH.ReturnedIn.Day
	clue := payment.Clue{Tenant: a.tenant, Currency: p.Currency, Amount: p.Amount}
	for l := range payment.Lines(a.view, clue, day.Plus(-payment.NearDays), day.Plus(payment.NearDays)) {
		if whole, _ := payment.LineAt(a.view, a.tenant, l.Entry); whole.Amount < 0 {
			return netsReturns
		}
	}
	return creditsReturns
}

func (c *achCalendar) nets() bool { return c.netting() == netsReturns }

// doubtNets keeps a debit that has the sum of whole files from being taken for a net debit, at a bank that has credited its
// returns so far. That lasts for as long as the credit may still come.
func (c *achCalendar) doubtNets(ways []*achWay) {
	isPlain := func(w *achWay) bool { return w.habit != debitsNet && !w.isInner && !w.isUnproven && !w.isTaken() }
	if !slices.ContainsFunc(ways, (*achWay).deductsAnother) || !slices.ContainsFunc(ways, isPlain) || c.netting() != creditsReturns {
		return
	}
	for _, w := range ways {
		if w.deductsAnother() && c.stated().last < w.returned.Plus(payment.NearDays) {
			w.isUnproven = true
			w.isPartial = true
		}
	}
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
		ways := m.coverExactly(m.choicesOf(set[:i+1]), open)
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
func (m *achMatching) coverExactly(choices []*achChoice, open map[*achShare]bool) []*achWay {
	isOther := func(s *achShare) bool { return !open[s] }
	c := newACHCover(choices)
	c.waysOf = func(choice *achChoice) []*achWay { return choice.exact }
	c.isFit = func(w *achWay) bool { return !slices.ContainsFunc(w.parts, isOther) }
	c.isDone = func() bool { return len(c.isUsed) == len(open) }
	if !m.search(c) {
		return nil
	}
	return c.ways
}
