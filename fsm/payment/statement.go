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

// Statement is the balances of a statement whose lines are all recorded.
type Statement struct {
	Tenant   string     `cbor:"1,keyasint"`
	Account  string     `cbor:"2,keyasint"` // the number of the bank account
	Currency string     `cbor:"3,keyasint"`
	Source   uint64     `cbor:"4,keyasint"` // as in a Mention
	Format   string     `cbor:"5,keyasint"`
	Sequence string     `cbor:"6,keyasint,omitempty"` // the bank's number, such as "41", or "41/2" for a page
	Opening  Balance    `cbor:"7,keyasint"`           // zero if the bank has stated only the closing balance
	Closing  Balance    `cbor:"8,keyasint"`
	Entries  int64      `cbor:"9,keyasint,omitempty"`
	Interim  bool       `cbor:"10,keyasint,omitempty"` // it is a report during the day
	At       store.Time `cbor:"11,keyasint,omitempty"` // of recording
	// Reissued says that the bank has marked it as a copy or a correction, so its number does not tell when its bookings were made.
	Reissued bool `cbor:"12,keyasint,omitempty" since:"6"`
}

type statementKey = store.Pair[store.Text, store.Pair[store.Uint64, store.Uint64]]

var statements = store.NewTable("payment.statements", func(s *Statement) statementKey {
	return store.PairOf(store.Text(s.Tenant), store.PairOf(store.Uint64(s.Closing.Day), store.Uint64(s.Source)))
}).Since(2)

// Statements lists those of a tenant by their closing day, the oldest first. There are a few a day.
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
	number, _ := strconv.ParseUint(digits, 10, 64) // zero for what is no number
	return number
}

// Gap lies between two statements of one account and currency: the second does not open with the
// balance with which the first has closed, or the bank has numbered others between them.
type Gap struct{ After, Before Statement }

// Gaps finds where statements are missing. Reports during the day and statements without an
// opening balance are not part of the chain. Statements may overlap and be in several formats.
func Gaps(all []Statement) (gaps []Gap) {
	chain := slices.DeleteFunc(slices.Clone(all), func(s Statement) bool { return s.Interim || s.Opening.Day == 0 })
	slices.SortStableFunc(chain, func(a, b Statement) int {
		return cmp.Or(strings.Compare(a.Account, b.Account), strings.Compare(a.Currency, b.Currency),
			cmp.Compare(a.Opening.Day, b.Opening.Day), cmp.Compare(a.Closing.Day, b.Closing.Day),
			cmp.Compare(a.Number(), b.Number()), cmp.Compare(len(a.Sequence), len(b.Sequence)), strings.Compare(a.Sequence, b.Sequence), cmp.Compare(a.At, b.At))
	})
	reach := 0 // of those before, the one that closes last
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
		if s.Closing.Day >= last.Closing.Day {
			reach = i
		}
	}
	return gaps
}

// nearStatements is how many statements before and behind one may be the same day's in another
// format or order.
const nearStatements = 50

// follows reports whether nothing is missing before a statement that opens when the last has closed.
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
	// Under a later number, equal balances may mean that a missing statement has led back to the opening balance.
	if s.Opening == last.Opening && s.Closing == last.Closing && s.skipsNumbers(last) {
		return false
	}
	// Another format or a longer period has opened with the same balance: any gap lies before that one.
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

// followsClosingAlone reports whether a statement without an opening balance stands between the last one
// and this one, and closes with the balance with which this one opens.
func (s *Statement) followsClosingAlone(last *Statement, all []Statement) bool {
	return slices.ContainsFunc(all, func(o Statement) bool {
		alone := o.Opening.Day == 0 && !o.Interim && o.Account == s.Account && o.Currency == s.Currency
		between := last.Closing.Day < o.Closing.Day && o.Closing.Day <= s.Opening.Day
		return alone && between && o.Closing.Amount == s.Opening.Amount && !o.skipsNumbers(last) && !s.skipsNumbers(&o)
	})
}

// skipsNumbers reports whether the bank has numbered other statements between an earlier one and this one.
// Many banks make the number of the date, or of a year or a day and a counter. So a jump counts only
// if the numbers are no dates, and if a bank can have issued that many statements in the time between.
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

// coversOpeningDay reports whether the opening balance is that of its day's start. MT940 dates it with
// the day whose end it is.
func (s *Statement) coversOpeningDay() bool { return s.Format != "mt940" }

// FirstDay is the first day whose bookings a statement has. A daily one may date its opening balance with the evening before.
func (s *Statement) FirstDay() Day {
	switch {
	case s.Opening.Day == 0, s.Opening.Day.Plus(1) >= s.Closing.Day:
		return s.Closing.Day
	case s.coversOpeningDay():
		return s.Opening.Day
	}
	return s.Opening.Day.Plus(1)
}
