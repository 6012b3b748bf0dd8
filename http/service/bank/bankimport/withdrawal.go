package bankimport

import (
	"cmp"
	"math"
	"slices"
	"strconv"

	"coffer/fsm/payment"
	"coffer/http/service/bank/statement"
)

// Withdrawn is why a withdrawal waits: the line of the opposite sign that stands for an entry which
// the bank has stated as booked and has then taken back without a booking. Only a person books it.
const Withdrawn = "withdrawn"

const (
	withdrawalFormat = "withdrawal" // of its only mention; it is stored, and the alarm of fsm/modules goes by it
	withdrawalMark   = "#withdrawn" // follows the id of the withdrawn line in that of its withdrawal
)

func isWithdrawal(l *payment.Line) bool {
	_, is := l.In(withdrawalFormat)
	return is
}

// withdraw returns the withdrawals that a file makes and that are not recorded yet, as a statement of their own.
func (p *planner) withdraw(sources []*source, h hasher) *source {
	all := &source{Statement: &statement.Statement{Format: withdrawalFormat}}
	for _, l := range p.withdrawnLines(sources, h) {
		if l.External == "" { // The same file brings the line, so it has no id yet.
			l.External = plannedID(l.Number)
		}
		if p.isWithdrawn(l) {
			continue
		}
		reversal, certain := p.reversalOf(l)
		if certain {
			continue
		}
		p.last++
		it := item{entry: oppositeOf(l), withdraws: l, like: reversal, number: p.last, send: true, occurrence: l.Occurrence, text: l.Mentions[0].Text}
		it.day = payment.Day(it.entry.Day)
		all.items = append(all.items, it)
	}
	return all
}

func plannedID(number uint64) string { return "LINE~" + strconv.FormatUint(number, 10) }

func (p *planner) isWithdrawn(l *stored) bool {
	for _, id := range []string{l.External, plannedID(l.Number)} {
		_, found := payment.LineOf(p.view, p.tenant, id+withdrawalMark)
		if found {
			return true
		}
	}
	return false
}

// oppositeOf is the entry that undoes a line on the line's own day.
func oppositeOf(l *stored) *statement.Entry {
	e := &statement.Entry{Amount: -int64(l.Amount), Currency: l.Currency, Reversal: true}
	e.Text = "The bank has withdrawn the line " + l.External + ", which an earlier file had as booked."
	if !l.Undated {
		e.Day = statement.Day(l.Day)
	}
	if len(l.References) > 0 {
		e.Reference = l.References[0]
	}
	return e
}

// kinship is how much speaks for two lines of opposite or equal amounts being about one payment.
type kinship int

const (
	unrelated kinship = iota
	alike             // they have one customer or one text, or a reversal names nobody
	identical         // they have one reference or UETR
)

// kinshipOf compares a withdrawn line, or its withdrawal, with a line that may be the bank's reversal of it.
func kinshipOf(l, reversal *payment.Line) kinship {
	sharesReference := slices.ContainsFunc(l.References, func(r string) bool { return slices.Contains(reversal.References, r) })
	sameNames := l.Names != 0 && l.Names == reversal.Names
	switch {
	case differ(l.UETR, reversal.UETR), differ(l.Names, reversal.Names):
		return unrelated
	case sharesReference, l.UETR != 0 && l.UETR == reversal.UETR:
		return identical
	case reversal.Reversal, sameNames:
		return alike
	case l.Mentions[0].Text != 0 && l.Mentions[0].Text == reversal.Mentions[0].Text:
		return alike
	}
	return unrelated
}

// reversalOf returns a line with which the bank may have undone another already, and whether it certainly has.
func (p *planner) reversalOf(l *stored) (reversal *stored, certain bool) {
	later := search{clue: payment.Clue{Tenant: p.tenant, Currency: l.Currency, Amount: -l.Amount}, last: math.MaxInt32}
	if !l.Undated {
		later.first = l.Day
	}
	for _, other := range p.find(later) {
		kin := kinshipOf(&l.Line, &other.Line)
		if kin == identical {
			return other, true
		}
		if kin == alike {
			reversal = cmp.Or(reversal, other)
		}
	}
	return reversal, false
}

// reversalDays is for how long after the day of a withdrawn entry a line may be the bank's reversal of it.
const reversalDays = 92

// doubtReversals makes doubtful the new items that may be the money of a withdrawal, which would else be taken twice.
func (p *planner) doubtReversals(s *source) {
	if !slices.Contains(p.formats, withdrawalFormat) {
		return
	}
	for i := range s.items {
		it := &s.items[i]
		if it.paired() || it.split() {
			continue
		}
		day := cmp.Or(it.day, p.today)
		for _, w := range p.withdrawalsOf(p.clue(it)) {
			line := s.line(it)
			mayFollowWithdrawal := w.Undated || w.Day <= day
			inTime := mayFollowWithdrawal && day <= w.Day.Plus(reversalDays)
			if inTime && kinshipOf(&w.Line, &line) != unrelated {
				it.like = w
				break
			}
		}
	}
}

// withdrawalsOf returns the stored withdrawals of an amount.
func (p *planner) withdrawalsOf(c payment.Clue) []*stored {
	found, loaded := p.withdrawals[c]
	if loaded {
		return found
	}
	for l := range payment.Lines(p.view, c, 0, math.MaxInt32) {
		if isWithdrawal(&l) {
			found = append(found, p.keep(l))
		}
	}
	p.withdrawals[c] = found
	return found
}
