package safeguarding

import (
	"coffer/fsm/ledger"
)

// A ledger's total needs a balance from each of its bank accounts. A bank issues no statements before an account is opened
// or after it is closed, so this file works out the balances of those days.

// inferBalance gives a new or a retired bank account its balance on the survey's day, if the statements have not done so.
// It must run after carryBalances.
func (s *survey) inferBalance(currency string) {
	if _, known := s.bankBalance(currency); known {
		return
	}
	last := s.account.lastDayUntil(currency, s.day)
	amount, known := s.balanceOfNew(currency)
	if last != 0 {
		amount, known = s.balanceOfRetired(currency, last)
	}
	if known {
		s.carried[currency] = carriedBalance{amount: amount, from: last}
	}
}

// balanceOfNew returns the balance before the first closing balance. Before the days of the first statement, only the books
// can tell since when the account has held its opening balance. Until they have money there, it is empty.
func (s *survey) balanceOfNew(currency string) (amount ledger.Amount, known bool) {
	f := s.of(currency)
	expected := s.sum(f.assets, f.sums[Unmatched], f.sums[InTransit])
	if first := s.account.firstDayAfter(currency, s.day); first != 0 {
		amount = s.account.balanceFrom(closing{currency, first}, s.day)
		if s.day >= s.account.ledger.first[currency] || amount == expected {
			return amount, true
		}
	}
	return 0, expected == 0
}

// balanceOfRetired carries a retired account's closing balance over any number of days. If a late statement follows, the
// lines must lead to its closing balance.
func (s *survey) balanceOfRetired(currency string, last ledger.Day) (amount ledger.Amount, known bool) {
	a := s.account
	from := closing{currency, last}
	next := a.firstDayAfter(currency, s.day)
	isComplete := next == 0 || a.balanceFrom(from, next) == a.stated[closing{currency, next}].Closing.Amount
	return a.balanceFrom(from, s.day), a.ledger.isRetired && isComplete
}

// balanceFrom returns the balance to which the lines lead from a closing balance, at the end of an earlier or a later day.
func (a *account) balanceFrom(stated closing, day ledger.Day) ledger.Amount {
	balance := a.stated[stated].Closing.Amount
	for at, amount := range a.ledger.moved {
		switch {
		case at.currency != stated.currency:
		case stated.day < at.day && at.day <= day:
			balance += amount
		case day < at.day && at.day <= stated.day:
			balance -= amount
		}
	}
	return balance
}

// openingBalance returns what a ledger's bank account held before its first statement. It is zero without a statement.
func (a *account) openingBalance(currency string) ledger.Amount {
	first := a.firstDayAfter(currency, 0)
	if first == 0 {
		return 0
	}
	return a.balanceFrom(closing{currency, first}, a.ledger.first[currency]-1)
}

// isStatedThrough reports whether a statement closes on or after a day.
func (a *account) isStatedThrough(currency string, day ledger.Day) bool {
	return a.firstDayAfter(currency, day-1) != 0
}
