package safeguarding

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/service/books"
	"coffer/store"
)

// account is a bank account with the APIs whose settings name it.
type account struct {
	number string
	apis   []string
	books  books.Group
	stated map[closing]payment.Statement
	// statements has all that close on a day. Of these, stated has the last.
	statements map[closing][]payment.Statement
	// lastLine is, for each API, the number of its latest line.
	lastLine map[string]uint64
	// lowest is the lowest closing balance among the issues of each numbered statement.
	lowest map[numbered]ledger.Amount
	// linesSince is, for each API of an upgraded ledger, from when its imports have stored lines.
	linesSince map[string]store.Time
	imported   bool // a file of the bank has been recorded for one of its APIs
	// ledger is set if its one tenant is a ledger of the ledger API.
	ledger *boundLedger
	// banks is set in a ledger's main account if the ledger's figures are sums. The report then reads it instead of this account.
	banks *ledgerBanks
}

type closing struct {
	currency string
	day      ledger.Day
}

// numbered is what a statement and its corrections have in common.
type numbered struct {
	closing
	format, sequence string
	opening          payment.Balance
}

func numberedOf(s *payment.Statement) numbered {
	return numbered{closing{s.Currency, dayOf(s.Closing.Day)}, s.Format, s.Sequence, s.Opening}
}

func newAccount(number string) *account {
	return &account{
		number: number, stated: map[closing]payment.Statement{}, lowest: map[numbered]ledger.Amount{}, linesSince: map[string]store.Time{},
		statements: map[closing][]payment.Statement{}, lastLine: map[string]uint64{},
	}
}

// accountsOf has one account for a ledger, which leads to its further ones.
func accountsOf(r store.Reader, tenants []string) (all []*account) {
	for _, api := range tenants {
		if api != payment.LedgerOf(api) {
			continue
		}
		bank, _ := payment.BankOf(r, api) // An API without one gets an account without a number.
		at := slices.IndexFunc(all, func(a *account) bool { return a.number == bank.Number })
		if at < 0 || bank.Number == "" || payment.IsBound(r, api) {
			at, all = len(all), append(all, newAccount(bank.Number))
		}
		all[at].add(r, api)
		all[at].banks = banksOf(r, all[at])
	}
	return all
}

func (a *account) add(r store.Reader, api string) {
	a.apis = append(a.apis, api)
	a.ledger = ledgerOf(r, api)
	a.imported = a.imported || payment.IntakeOf(r, api).Steps > 0
	a.lastLine[api] = payment.IntakeOf(r, api).Lines
	if legacyMayLackLines(r) {
		a.linesSince[api] = cmp.Or(payment.IntakeOf(r, api).Since, never)
	}
	for _, s := range payment.Statements(r, api) {
		at := closing{s.Currency, dayOf(s.Closing.Day)}
		isOwnAndFinal := s.Account == a.number && !s.Interim
		if isOwnAndFinal {
			a.statements[at] = append(a.statements[at], s)
			before, known := a.stated[at]
			closesDay := !known || follows(&s, &before)
			if closesDay {
				a.stated[at] = s
			}
		}
		a.noteIssue(&s)
	}
}

// noteIssue keeps the closing balance of a statement if no other issue of it has a lower one.
func (a *account) noteIssue(s *payment.Statement) {
	if s.Account != a.number || s.Interim || s.Number() == 0 {
		return
	}
	lowest, known := a.lowest[numberedOf(s)]
	if !known || s.Closing.Amount < lowest {
		a.lowest[numberedOf(s)] = s.Closing.Amount
	}
}

// hasLowerIssue reports whether another issue of the statement that closes a day has a lower balance. Files come in any
// order, so that one may be the correction.
func (a *account) hasLowerIssue(at closing) bool {
	s := a.stated[at]
	lowest, known := a.lowest[numberedOf(&s)]
	return known && lowest < s.Closing.Amount
}

// never is later than every time in the log.
const never store.Time = 1 << 62

// follows tells which of two statements of one day closes it: the one that the bank has numbered later, else the one
// that opens with the other's closing balance, else the one that was imported later.
func follows(s, other *payment.Statement) bool {
	page := func(s *payment.Statement) int {
		_, digits, _ := strings.Cut(s.Sequence, "/")
		number, _ := strconv.Atoi(digits) // zero without a page
		return number
	}
	if order := cmp.Or(cmp.Compare(s.Number(), other.Number()), cmp.Compare(page(s), page(other))); order != 0 && s.Format == other.Format {
		return order > 0
	}
	if after, before := s.Opening == other.Closing, other.Opening == s.Closing; after != before {
		return after
	}
	return s.At >= other.At
}

func (a *account) name() string { return strings.Join(a.apis, "+") }

// lastDays returns the last stated day of each currency.
func (a *account) lastDays() map[string]ledger.Day {
	last := map[string]ledger.Day{}
	for at := range a.stated {
		last[at.currency] = max(last[at.currency], at.day)
	}
	return last
}

// lastDayUntil returns the last stated day of a currency that is not after a day, or zero.
func (a *account) lastDayUntil(currency string, until ledger.Day) (last ledger.Day) {
	for at := range a.stated {
		if at.currency == currency && at.day <= until {
			last = max(last, at.day)
		}
	}
	return last
}

// dayOf converts a day of the bank. One before 1971 is earlier than all that the books have.
func dayOf(d payment.Day) ledger.Day {
	day, _ := ledger.ParseDay(d.String())
	return max(day, 1)
}
