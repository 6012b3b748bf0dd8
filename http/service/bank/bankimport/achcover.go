package bankimport

import (
	"slices"

	"coffer/fsm/ledger"
)

// achCover searches for one way for each debit of a set, such that no two have a payout or a return in common.
type achCover struct {
	choices []*achChoice // of each debit
	waysOf  func(*achChoice) []*achWay
	// isFit says whether a way may be taken at all, and isDone whether the ways of all debits are good together.
	isFit  func(*achWay) bool
	isDone func() bool
	needed map[*achShare]bool

	ways   []*achWay // of the first debits
	isUsed map[*achShare]bool
	// budget is how many more parts the search may look at. A search that has used it up finds nothing.
	budget int
}

func newACHCover(choices []*achChoice) *achCover {
	const budget = 2_000_000
	return &achCover{choices: choices, needed: map[*achShare]bool{}, isUsed: map[*achShare]bool{}, budget: budget}
}

func (m *achMatching) choicesOf(set []*achDebit) (choices []*achChoice) {
	for _, d := range set {
		choices = append(choices, m.choices[d.achKind])
	}
	return choices
}

// cover returns ways that pay all that any debit of a set may be for, or else nil.
func (m *achMatching) cover(set []*achDebit) []*achWay {
	c := newACHCover(m.choicesOf(set))
	var debited ledger.Amount
	isRead := map[*achChoice]bool{}
	for i, choice := range c.choices {
		debited += set[i].amount
		if !isRead[choice] {
			isRead[choice] = true
			c.need(choice.proven)
			c.need(choice.unproven)
		}
	}
	if !c.mayAddUpTo(debited) {
		return nil
	}
	c.waysOf = func(choice *achChoice) []*achWay { return choice.proven }
	c.isDone = c.paysAll
	for _, c.isFit = range m.rulesFor(set) {
		if m.search(c) {
			return c.ways
		}
	}
	return nil
}

// search reports whether a cover has found its ways, and notes if it has used up its budget instead.
func (m *achMatching) search(c *achCover) bool {
	isFound := c.search(0)
	m.hasGivenUp = m.hasGivenUp || !isFound && c.budget <= 0
	return isFound
}

// rulesFor returns the rules by which the ways of a set are tried, one after the other.
func (m *achMatching) rulesFor(set []*achDebit) []func(*achWay) bool {
	if isCredits := set[0].amount < 0; isCredits {
		return []func(*achWay) bool{func(*achWay) bool { return true }}
	}
	// At a bank that nets returns, any debit may lack some that are not imported yet.
	if m.calendar.nets() && m.calendar.lastKnownDay() <= set[len(set)-1].day {
		return nil
	}
	// Debits that fit with a return deducted also fit without that return and a payout of its amount. Unless a debit can be
	// nothing else, only the statements can show that this payout has no debit of its own.
	first := m.choices[set[0].achKind]
	mayOnlyBeNet := len(set) == 1 && !slices.ContainsFunc(slices.Concat(first.proven, first.unproven), isOpenAndGross)
	return []func(*achWay) bool{func(w *achWay) bool { return mayOnlyBeNet || !w.deductsAnother() }, m.calendar.hasAllLines}
}

func isOpenAndGross(w *achWay) bool { return !w.isTaken() && !w.deductsAnother() }

// deductsAnother reports whether the way nets the return of a payout that it does not pay.
func (w *achWay) deductsAnother() bool {
	return w.habit == debitsNet && slices.ContainsFunc(w.moved, func(s *achShare) bool { return s.amount < 0 })
}

// need adds what some ways would move. A rejected payout may well have no debit, so it is not needed.
func (c *achCover) need(ways []*achWay) {
	for _, w := range ways {
		if w.isTaken() {
			continue
		}
		for _, s := range w.moved {
			c.needed[s] = !s.isOmissible()
		}
	}
}

// mayAddUpTo rules out most sets without a search, because the debits must have the sum of what they pay.
func (c *achCover) mayAddUpTo(debited ledger.Amount) bool {
	var least, most ledger.Amount
	for s, isNeeded := range c.needed {
		most += s.amount
		if isNeeded {
			least += s.amount
		}
	}
	return least <= debited && debited <= most
}

// search gives each further debit the way that is due first, and tries the next one if the rest then fails. Debits of one
// kind take their ways in order, so each begins where the one before has stopped.
func (c *achCover) search(first int) bool {
	at := len(c.ways)
	if at == len(c.choices) {
		return c.isDone()
	}
	if at == 0 || c.choices[at] != c.choices[at-1] {
		first = 0
	}
	isUnavailable := func(s *achShare) bool { return s.isTaken || c.isUsed[s] }
	ways := c.waysOf(c.choices[at])
	for i := first; i < len(ways) && c.budget > 0; i++ {
		w := ways[i]
		c.budget -= len(w.parts)
		if slices.ContainsFunc(w.parts, isUnavailable) || !c.isFit(w) {
			continue
		}
		c.ways = append(c.ways, w)
		for _, s := range w.parts {
			c.isUsed[s] = true
		}
		if c.search(i + 1) {
			return true
		}
		for _, s := range w.parts {
			delete(c.isUsed, s)
		}
		c.ways = c.ways[:at]
	}
	return false
}

func (c *achCover) paysAll() bool {
	c.budget -= len(c.needed)
	isPaid := make(map[*achShare]bool, len(c.needed))
	for _, w := range c.ways {
		for _, s := range w.moved {
			isPaid[s] = true
		}
	}
	for s, isNeeded := range c.needed {
		if isNeeded && !isPaid[s] {
			return false
		}
	}
	return true
}
