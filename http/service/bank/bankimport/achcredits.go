package bankimport

import (
	"cmp"
	"slices"

	"coffer/fsm/payment"
	"coffer/http/service/bank/statement"
)

// waitingCredits returns the credits for ACH returns that wait and name no payout, oldest first. They are matched like
// debits of an amount below zero.
func (a *achSums) waitingCredits() (credits []*achDebit) {
	for _, u := range payment.AllUnmatched(a.view, a.tenant, true, nil) {
		if u.Reason != payment.ACHReturn {
			continue
		}
		l, isFree := a.freeLineOf(&u)
		if isFree && l.ReturnOf == "" {
			credits = append(credits, creditOf(&l))
		}
	}
	credits = a.withTriedLines(credits, func(t *triedLine) *achDebit {
		if t.line.Amount < 0 || t.line.ReturnOf != "" {
			return nil
		}
		return creditOf(&t.line)
	})
	slices.SortFunc(credits, func(x, y *achDebit) int {
		return cmp.Or(cmp.Compare(x.day, y.day), cmp.Compare(x.line.Number, y.line.Number))
	})
	return credits
}

func creditOf(l *payment.Line) *achDebit {
	return &achDebit{achKind: achKind{amount: -l.Amount, day: l.Day}, entry: new(statement.Entry), line: *l}
}

// matchWaitingCredits finds the returns of credits that each fit several, such as two credits for two returns of one amount.
func (a *achSums) matchWaitingCredits() []*achDebit {
	credits := a.waitingCredits()
	if len(credits) == 0 {
		return nil
	}
	m := achMatching{debits: credits, choices: map[achKind]*achChoice{}}
	returns := a.returnsSince(credits[0].day.Plus(-payment.NearDays))
	for _, ofDay := range setsOf(credits, func(d *achDebit) payment.Day { return d.day }) {
		day := ofDay[0].day
		for _, d := range ofDay {
			m.choices[d.achKind] = new(achChoice)
		}
		units := deductionsOn(day, returns)
		first, last := day.Plus(-payment.NearDays), day.Plus(payment.NearDays)
		for _, s := range returns {
			if first <= s.returnedIn.Day && s.returnedIn.Day <= last {
				units = append(units, achUnit{shares: []*achShare{s}, sum: s.amount, due: s.returnedIn.Day})
			}
		}
		slices.SortStableFunc(units, func(x, y achUnit) int { return cmp.Compare(x.due, y.due) })
		for _, u := range units {
			if c := m.choices[achKind{amount: u.sum, day: day}]; c != nil {
				c.proven = append(c.proven, wayOf(debitsUnit, u))
			}
		}
	}
	m.matchAll()
	return credits
}
