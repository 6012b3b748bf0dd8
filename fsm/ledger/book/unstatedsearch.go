package book

import (
	"cmp"
	"iter"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// UnstatedSearch finds the unstated transactions that a statement line could be matched to. The number of results is not
// limited, and the cost does not grow with the number of transactions that already have a line.
//
// The iterators panic with a store.ArchiveError if they need an archive file that is missing. They read the archive only
// for transactions that were posted before the index began.
type UnstatedSearch struct {
	r       store.Reader
	tenant  string
	account BoundAccount
	near    ledger.Day // from this day on, all transactions are searched, even those that the index lacks
	// oldest is the first day from which transactions in the index are searched. The money of earlier transactions is
	// part of the opening balance of the bank's first statement.
	oldest ledger.Day
	opened ledger.Day // the first day that the bank has reported
}

// SearchUnstated prepares a search at the tenant's bank account, for a statement line with the given currency and day. The search
// finds nothing if no account is bound in that currency.
func SearchUnstated(r store.Reader, tenant, currency string, day payment.Day) UnstatedSearch {
	bank, _ := BankOf(r, tenant) // A ledger without a bank has no bound account.
	s := UnstatedSearch{r: r, tenant: tenant, near: ledgerDay(day.Plus(-payment.LateEntryDays))}
	s.account, _ = bank.In(currency)
	s.oldest = s.near
	first, isStated := payment.FirstStatedDay(r, tenant)
	if isStated {
		s.oldest = min(s.near, ledgerDay(first))
	} else { // If the bank's files have no balances, no statement is stored, so use the day of the first line.
		firstLine, _ := payment.LineAt(r, tenant, 1)
		first = cmp.Or(firstLine.Day, day)
	}
	s.opened = ledgerDay(min(first, day))
	return s
}

// IsOpening reports whether a transaction is dated before the bank's first statement. It is then probably a part of
// the opening balance, such as what a customer had when the ledger began, and no line will come for it.
func (s UnstatedSearch) IsOpening(u *Unstated) bool { return u.Day < s.opened }

func ledgerDay(day payment.Day) ledger.Day { return max(ledger.DayOf(store.TimeOf(day.Time())), 1) }

// BankDayOf converts a ledger's date to the form that statement lines have.
func BankDayOf(day ledger.Day) payment.Day { return payment.DayOf(store.Time(int64(day) * store.Day)) }

// Near iterates over the transactions that are dated at most payment.LateEntryDays before the line, or later.
func (s UnstatedSearch) Near() iter.Seq[Unstated] {
	return func(yield func(Unstated) bool) {
		for u := range s.account.indexedFrom(s.r, s.near) {
			if !yield(u) {
				return
			}
		}
		s.walkUnindexed(s.near, ledger.LastDay, yield)
	}
}

// Older iterates over the transactions in the index that are dated too early for Near. It does not read the archive.
func (s UnstatedSearch) Older() iter.Seq[Unstated] {
	return func(yield func(Unstated) bool) {
		for u := range s.account.indexedFrom(s.r, s.oldest) {
			if u.Day >= s.near || !yield(u) {
				return
			}
		}
	}
}

// All iterates over the results of Near, then over those of Older, and finally over the transactions that the index lacks
// and that are dated in the year before the range of Near.
func (s UnstatedSearch) All() iter.Seq[Unstated] {
	return func(yield func(Unstated) bool) {
		for _, part := range []iter.Seq[Unstated]{s.Near(), s.Older()} {
			for u := range part {
				if !yield(u) {
					return
				}
			}
		}
		s.walkUnindexed(max(s.oldest, s.near-unindexedDays), s.near-1, yield)
	}
}

// OfAmount iterates over the results of Near and Older that have exactly the given amount.
func (s UnstatedSearch) OfAmount(amount ledger.Amount) iter.Seq[Unstated] {
	return func(yield func(Unstated) bool) {
		for _, u := range unstatedByAmount.Scan(s.r, amountOn(s.account.ID, amount), nil) {
			if u.Day >= s.oldest && !yield(u) {
				return
			}
		}
		s.walkUnindexed(s.near, ledger.LastDay, func(u Unstated) bool { return u.Amount != amount || yield(u) })
	}
}

// unindexedDays is how many days before the range of Near the method All searches the account's lines for transactions
// that the index lacks. A year is enough for a cheque that is cashed late. The limit also lets these reads end about a
// year after the index has begun.
const unindexedDays = 366

// walkUnindexed yields the unstated transactions that the index lacks and that are dated in the period [first, last]. It
// finds them by reading the lines of the bound account.
func (s UnstatedSearch) walkUnindexed(first, last ledger.Day, yield func(Unstated) bool) {
	a, isBound := ledger.Get(s.r, s.account.ID)
	if !isBound || !ledger.Listed(s.r) {
		return
	}
	start, hasIndex := indexStarts.Get(s.r, a.ID)
	if hasIndex {
		last = min(last, start.LastDayBefore)
	}
	for after := (ledger.Position{Day: first}); after.Day <= last; {
		var nextDay ledger.Day
		for line := range a.Lines(s.r, after, last) {
			if hasIndex && line.Height >= start.Height { // The index has the rest of this day.
				nextDay = line.Day + 1
				break
			}
			isOpen := !line.Fact.Erased && IsUnstated(s.r, s.tenant, line.Height)
			if isOpen && !yield(Unstated{Account: a.ID, Day: line.Day, Height: line.Height, Amount: -line.Net}) {
				return
			}
		}
		if nextDay == 0 {
			return
		}
		after.Day = nextDay
	}
}

// Net returns the credits less the debits that the transaction has given to an account. It panics with a
// store.ArchiveError if the transaction's entry is in an archive file that is missing.
func (u *Unstated) Net(r store.Reader, account store.ID) ledger.Amount {
	for _, leg := range ledger.FactAt(r, u.Height-1).Legs {
		if leg.Account == account {
			return leg.Net
		}
	}
	return 0
}
