package payment

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"coffer/fsm/ledger"
	"coffer/store"
)

// Balance is what a bank says that an account holds. It is below zero for an overdraft.
type Balance struct {
	Day    Day           `cbor:"1,keyasint"`
	Amount ledger.Amount `cbor:"2,keyasint"`
}

// Statement holds the balances of a bank statement. It is stored once all lines of the statement are recorded.
type Statement struct {
	Tenant   string     `cbor:"1,keyasint"`
	Account  string     `cbor:"2,keyasint"` // the number of the bank account
	Currency string     `cbor:"3,keyasint"`
	Source   uint64     `cbor:"4,keyasint"` // as in a Mention
	Format   string     `cbor:"5,keyasint"`
	Sequence string     `cbor:"6,keyasint,omitempty"` // the bank's number, such as "41", or "41/2" for a page
	Opening  Balance    `cbor:"7,keyasint"`           // zero if the bank has reported only the closing balance
	Closing  Balance    `cbor:"8,keyasint"`
	Entries  int64      `cbor:"9,keyasint,omitempty"`
	Interim  bool       `cbor:"10,keyasint,omitempty"` // it is an intraday report
	At       store.Time `cbor:"11,keyasint,omitempty"` // of recording
	// Reissued means that the bank has marked the statement as a copy or a correction. Its sequence number then does not
	// show when its bookings were made.
	Reissued bool `cbor:"12,keyasint,omitempty" since:"6"`
}

type statementKey = store.Pair[store.Text, store.Pair[store.Uint64, store.Uint64]]

var statements = store.NewTable("payment.statements", func(s *Statement) statementKey {
	return store.PairOf(store.Text(s.Tenant), store.PairOf(store.Uint64(s.Closing.Day), store.Uint64(s.Source)))
}).Since(2)

// Statements returns all statements of a tenant by their closing day, oldest first. The list stays small, because a bank
// issues only a few a day.
func Statements(r store.Reader, tenant string) (all []Statement) {
	for _, s := range statements.Scan(r, store.Text(tenant), nil) {
		all = append(all, s)
	}
	slices.SortStableFunc(all, compareStatements)
	return all
}

func compareStatements(a, b Statement) int {
	return cmp.Or(cmp.Compare(a.Closing.Day, b.Closing.Day), cmp.Compare(a.Number(), b.Number()), cmp.Compare(a.At, b.At))
}

// Number is the sequence number without its page, or zero.
func (s *Statement) Number() uint64 {
	digits, _, _ := strings.Cut(s.Sequence, "/")
	number, _ := strconv.ParseUint(digits, 10, 64) // zero if the text is not a number
	return number
}

// Gap marks missing statements between two statements of one account and currency. Either the later one, Before, does not
// open with the closing balance of the earlier one, After, or the bank's sequence numbers show others between them.
type Gap struct{ After, Before Statement }

// Gaps finds where statements are missing, by checking that each statement continues an earlier one. Intraday reports and
// statements without an opening balance are not checked. Statements may overlap and be in several formats.
func Gaps(all []Statement) (gaps []Gap) {
	chain := slices.DeleteFunc(slices.Clone(all), func(s Statement) bool { return s.Interim || s.Opening.Day == 0 })
	slices.SortStableFunc(chain, func(a, b Statement) int {
		return cmp.Or(strings.Compare(a.Account, b.Account), strings.Compare(a.Currency, b.Currency),
			cmp.Compare(a.Opening.Day, b.Opening.Day), cmp.Compare(a.Closing.Day, b.Closing.Day),
			cmp.Compare(a.Number(), b.Number()), cmp.Compare(len(a.Sequence), len(b.Sequence)), strings.Compare(a.Sequence, b.Sequence), cmp.Compare(a.At, b.At))
	})
	reach := 0 // the index of the statement so far that closes last
	for i := 1; i < len(chain); i++ {
		s, last := &chain[i], &chain[reach]
		if s.Account != last.Account || s.Currency != last.Currency {
			reach = i
			continue
		}
		joined := s.Opening.Day < last.Closing.Day || s.follows(last, chain[max(0, i-nearStatements):i], chain[i:min(len(chain), i+nearStatements)])
		if !joined && !s.followsClosingAlone(last, all) {
			gaps = append(gaps, Gap{*last, *s})
		}
		if s.Closing.Day >= last.Closing.Day && !s.mayLieAmong(chain[i+1:]) {
			reach = i
		}
	}
	return gaps
}

// mayLieAmong reports whether s has no number, while a later statement of the sorted chain has one and covers the same days.
// The order then says nothing, so the first of the numbered statements may still continue the day before.
func (s *Statement) mayLieAmong(later []Statement) bool {
	return s.Number() == 0 && slices.ContainsFunc(later[:min(len(later), nearStatements)], func(o Statement) bool {
		sameAccount := o.Account == s.Account && o.Currency == s.Currency
		return sameAccount && o.Number() != 0 && o.Opening.Day == s.Opening.Day && o.Closing.Day == s.Closing.Day
	})
}

// nearStatements is how many neighbours on each side of a statement Gaps searches for its predecessor. Statements of the
// same day may come in several formats or out of order, so the predecessor need not be adjacent.
const nearStatements = 50

// follows reports whether no statement is missing before s, which opens on or after the closing day of last. The slices
// before and behind hold the neighbours of s in sorted order.
func (s *Statement) follows(last *Statement, before, behind []Statement) bool {
	leadsToIt := func(other Statement) bool {
		sameAccount := other.Account == s.Account && other.Currency == s.Currency
		if other.Source == s.Source || !sameAccount || other.Closing.Day < last.Closing.Day {
			return false
		}
		leadsToOpening := other.Closing.Amount == s.Opening.Amount && other.Closing.Day <= s.Opening.Day
		return leadsToOpening && !s.skipsNumbers(&other)
	}
	if slices.ContainsFunc(before, leadsToIt) || slices.ContainsFunc(behind, leadsToIt) {
		return true
	}
	// The balances equal those of last, but the sequence number has jumped. So s need not be a copy: a missing statement may
	// have brought the account back to the opening balance.
	if s.Opening == last.Opening && s.Closing == last.Closing && s.skipsNumbers(last) {
		return false
	}
	// An earlier statement, in another format or for a longer period, opens with the same balance and covers s. Any gap
	// therefore lies before that statement.
	if slices.ContainsFunc(before, func(o Statement) bool {
		sameAccount := o.Account == s.Account && o.Currency == s.Currency
		return sameAccount && o.Opening.Amount == s.Opening.Amount && o.Closing.Day >= s.Closing.Day
	}) {
		return true
	}
	// A statement that begins on the closing day of the last one may cover that day again.
	if s.Opening.Day != last.Closing.Day {
		return false
	}
	sharesBalance := s.Opening.Amount == last.Opening.Amount || s.Closing == last.Closing
	lastHasSeveralDays := last.Opening.Day < last.Closing.Day
	mayRepeatLastDay := s.coversOpeningDay() && lastHasSeveralDays
	return sharesBalance || mayRepeatLastDay
}

// followsClosingAlone reports whether a statement that has only a closing balance bridges the gap between last and s,
// because it lies between them and closes with the opening balance of s.
func (s *Statement) followsClosingAlone(last *Statement, all []Statement) bool {
	return slices.ContainsFunc(all, func(o Statement) bool {
		alone := o.Opening.Day == 0 && !o.Interim && o.Account == s.Account && o.Currency == s.Currency
		between := last.Closing.Day < o.Closing.Day && o.Closing.Day <= s.Opening.Day
		return alone && between && o.Closing.Amount == s.Opening.Amount && !o.skipsNumbers(last) && !s.skipsNumbers(&o)
	})
}

// skipsNumbers reports whether the sequence numbers show that the bank has issued other statements between earlier and s.
// Many banks derive the number from the date, or combine a year or a day with a counter. So a jump counts only if the
// numbers are not dates, and if a bank could have issued that many statements in the time between.
func (s *Statement) skipsNumbers(earlier *Statement) bool {
	const maxPerDay = 2
	if earlier.Format != s.Format || earlier.Number() == 0 || s.Number() <= earlier.Number()+1 {
		return false
	}
	if s.isNumberedByDate() && earlier.isNumberedByDate() {
		return false
	}
	days := max(s.Closing.Day.Time().Sub(earlier.Closing.Day.Time())/(24*time.Hour), 0)
	return s.Number()-earlier.Number()-1 <= maxPerDay*(uint64(days)+1)
}

// isNumberedByDate reports whether the number ends in the closing day, as the day of the year or as MMDD.
func (s *Statement) isNumberedByDate() bool {
	endsInYearDay := s.Number()%1000 == uint64(s.Closing.Day.Time().YearDay())
	endsInMonthAndDay := s.Number()%10000 == uint64(s.Closing.Day%10000)
	return endsInYearDay || endsInMonthAndDay
}

// coversOpeningDay reports whether the opening balance is the balance at the start of Opening.Day, so that the statement
// includes that day's bookings. In MT940 it is the balance at the end of that day.
func (s *Statement) coversOpeningDay() bool { return s.Format != "mt940" }

// FirstDay returns the first day whose bookings the statement contains. A daily statement may date its opening balance on
// the previous day, which does not count.
func (s *Statement) FirstDay() Day {
	switch {
	case s.Opening.Day == 0, s.Opening.Day.Plus(1) >= s.Closing.Day:
		return s.Closing.Day
	case s.coversOpeningDay():
		return s.Opening.Day
	}
	return s.Opening.Day.Plus(1)
}
