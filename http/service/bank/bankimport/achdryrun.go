package bankimport

import (
	"slices"

	"coffer/fsm/payment"
	"coffer/http/service/bank/statement"
	"coffer/store"
)

// achTried is what the earlier steps of a dry run would have stored. The state keeps nothing of those steps, but the debits
// that are matched at the end of an import depend on them, and two people must see these debits in the file's plan. It stays
// empty in a real import.
type achTried struct {
	lines   []triedLine     // that are new, and would wait
	matched map[uint64]bool // the lines that would have got their parts, by number
	// debited has the day of each payout's debit, and credited the payouts whose returns would have their credit.
	debited    map[store.ID]payment.Day
	credited   map[store.ID]bool
	returned   map[store.ID]payment.ACHReturnFile
	rejected   map[store.ID]bool
	hasNetted  bool
	lastLine   uint64
	statements []payment.Statement
}

// triedLine is a line that a dry run has left unmatched.
type triedLine struct {
	line  payment.Line
	entry *statement.Entry
	key   string // in the plan
}

func newACHTried() *achTried {
	return &achTried{
		matched: map[uint64]bool{}, debited: map[store.ID]payment.Day{}, credited: map[store.ID]bool{},
		returned: map[store.ID]payment.ACHReturnFile{}, rejected: map[store.ID]bool{},
	}
}

// addLine notes what a step has made of a line.
func (t *achTried) addLine(it *item, stated *payment.Stated, credit payment.Credit) {
	l := stated.Line
	t.lastLine = max(t.lastLine, l.Number)
	switch {
	case l.Currency != dollars || credit.Repeated || credit.Ended:
	case credit.Reason == "" && l.Amount < 0:
		t.debited[credit.Payment] = l.Day
	case credit.Reason == "" && l.Reversal:
		t.credited[credit.Payment] = true
	case stated.Known || it.part != nil || it.split() || l.Undated:
	case l.Amount < 0 && matchesNothing(credit.Reason), credit.Reason == payment.ACHReturn:
		l.External = credit.Line
		t.lines = append(t.lines, triedLine{line: l, entry: it.entry, key: it.key()})
	}
}

// addAnswer notes what a step has made of a return or a reject.
func (t *achTried) addAnswer(row *achRow, result payment.ACHResult) {
	switch {
	case result == payment.ACHDoubted:
		t.rejected[row.Payout] = true
	case result == payment.ACHBooked && !row.IsChange():
		t.returned[row.Payout] = row.File
	}
}

// addMatch notes that a line would have got its parts.
func (t *achTried) addMatch(d *achDebit) {
	t.matched[d.line.Number] = true
	for _, s := range d.pays.parts {
		if s.amount > 0 {
			t.debited[s.payout] = d.day
		} else {
			t.credited[s.payout] = true
			t.hasNetted = t.hasNetted || d.amount > 0
		}
	}
}

// withTriedLines returns the stored lines that a dry run has not matched yet, followed by those of its new lines that the
// function accepts.
func (a *achSums) withTriedLines(stored []*achDebit, accept func(*triedLine) *achDebit) []*achDebit {
	for i := range a.tried.lines {
		t := &a.tried.lines[i]
		if d := accept(t); d != nil && !a.mayBeUndone(&t.line) {
			d.line = t.line
			d.triedAs = t.key
			stored = append(stored, d)
		}
	}
	return slices.DeleteFunc(stored, func(d *achDebit) bool { return a.tried.matched[d.line.Number] })
}
