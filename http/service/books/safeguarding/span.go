package safeguarding

import (
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
)

// maxDaysWithoutStatement is how many days in a row may lack a statement if no sequence numbers show that none is missing.
// It allows for holidays that adjoin a weekend. Over a longer time, missing statements may well cancel each other.
const maxDaysWithoutStatement = 5

// span is the time between two stated days of one currency, around a day that no statement closes.
type span struct {
	day payment.Day
	// last and next close the stated days before and after day.
	last, next payment.Statement
	// sequel has the sources of the next stated day's statements if these begin with the closing balance of last.
	// All their lines have moved the balance after last, whatever their dates.
	sequel map[uint64]bool
	// hasMoved is set once a line is found that may have changed the balance between last and the end of day.
	hasMoved bool
}

// spanAround returns nil if a statement closes the day, if none closes before or after it, or if one may be missing.
func (a *account) spanAround(currency string, day ledger.Day) *span {
	before, after := closing{currency, a.lastDayUntil(currency, day)}, closing{currency, a.firstDayAfter(currency, day)}
	if before.day == 0 || before.day == day || after.day == 0 {
		return nil
	}
	sp := &span{day: book.BankDayOf(day), last: a.stated[before], next: a.stated[after], sequel: map[uint64]bool{}}
	isCovered := a.hasStatementOver(before, after)
	lasts := lastByFormat(a.statements[before])
	for format, first := range firstByFormat(a.statements[after]) {
		last, found := lasts[format] // Each format has its own sequence numbers.
		if !found {
			last = sp.last
		}
		if !isCovered && !isNext(last, first) {
			return nil
		}
		if first.Opening.Day >= sp.last.Closing.Day && first.Opening.Amount == sp.last.Closing.Amount {
			sp.addSequel(a.statements[after], format)
		}
	}
	return sp
}

func (sp *span) addSequel(statements []payment.Statement, format string) {
	for i := range statements {
		if statements[i].Format == format {
			sp.sequel[statements[i].Source] = true
		}
	}
}

// firstDayAfter returns the first stated day of a currency that is after a day, or zero.
func (a *account) firstDayAfter(currency string, day ledger.Day) (first ledger.Day) {
	for at := range a.stated {
		isEarliest := first == 0 || at.day < first
		if at.currency == currency && at.day > day && isEarliest {
			first = at.day
		}
	}
	return first
}

// hasStatementOver reports whether one statement, such as a monthly one, has all bookings between two stated days.
func (a *account) hasStatementOver(before, after closing) bool {
	beginsInTime := func(s payment.Statement) bool { return dayOf(s.FirstDay()) <= before.day+1 }
	for at, statements := range a.statements {
		if at.currency == after.currency && at.day >= after.day && slices.ContainsFunc(statements, beginsInTime) {
			return true
		}
	}
	return false
}

// firstByFormat returns for each format the statement that opens a day.
func firstByFormat(ofDay []payment.Statement) map[string]payment.Statement {
	firsts := map[string]payment.Statement{}
	for _, s := range ofDay {
		first, found := firsts[s.Format]
		if !found || follows(&first, &s) {
			firsts[s.Format] = s
		}
	}
	return firsts
}

// lastByFormat returns for each format the statement that closes a day.
func lastByFormat(ofDay []payment.Statement) map[string]payment.Statement {
	lasts := map[string]payment.Statement{}
	for _, s := range ofDay {
		last, found := lasts[s.Format]
		if !found || follows(&s, &last) {
			lasts[s.Format] = s
		}
	}
	return lasts
}

// isNext reports whether balances, sequence numbers and dates leave no room for a statement between two others.
func isNext(last, next payment.Statement) bool {
	isNumberedNext := last.Format == next.Format && last.Number() != 0 && next.Number() == last.Number()+1
	if !isNumberedNext && next.FirstDay() > last.Closing.Day.Plus(maxDaysWithoutStatement+1) {
		return false
	}
	// Gaps leaves out a statement without an opening balance. With one that fits, it still checks the sequence number.
	if last.Opening.Day == 0 {
		last.Opening = last.Closing
	}
	if next.Opening.Day == 0 {
		next.Opening = payment.Balance{Day: next.Closing.Day, Amount: last.Closing.Amount}
	}
	return len(payment.Gaps([]payment.Statement{last, next})) == 0
}

// has reports whether a line has moved the balance between the two statements. A part or a piece is in the amount of its
// entry, and a line without a date is in no statement.
func (sp *span) has(l *payment.Line) bool {
	if l.Account != sp.last.Account || l.Entry != 0 || l.IsPiece || l.Undated {
		return false
	}
	isDatedWithin := sp.last.Closing.Day < l.Day && l.Day <= sp.next.Closing.Day
	return isDatedWithin || slices.ContainsFunc(l.Mentions, func(m payment.Mention) bool { return sp.sequel[m.Source] })
}
