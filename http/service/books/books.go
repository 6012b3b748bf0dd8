// Package books makes the accountant's reports: trial balance, journal, statements of accounts and financial statements.
// The ledger API,
// the command line and the console all take them from here. A Source supplies the figures, from a
// running node (Live) or from an auditor's export, and a Request turns them into a file.
package books

import (
	"cmp"
	"iter"
	"strings"
	"time"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/store"
)

// Source is the books at one moment. Its methods can be called again and give the same answers.
type Source interface {
	// Rows visits the accounts that have an opening balance or a line, by name and from a name on.
	Rows(s Scope, first string) iter.Seq2[Row, error]
	// Transactions visits those with a line, by value date and then in the order of booking.
	Transactions(s Scope) iter.Seq2[Transaction, error]
	// Statement returns that of an account of one ledger, or book.ErrNoAccount.
	Statement(s Scope, account string) (Statement, error)
	// Today is the date of the moment. Among ledgers in several time zones it is the latest.
	Today() (ledger.Day, error)
}

// PartialSource is a Source that has no lines of erased entries.
type PartialSource interface {
	// ErasedEntries counts those that may belong to a scope.
	ErasedEntries(s Scope) int
}

// Scope is what a report covers.
type Scope struct {
	Ledger   string     // empty for all
	From, To ledger.Day // both included; zero for the beginning, and for today
	// BalanceDays asks for those of each Row. It needs both days, and only Live tells them.
	BalanceDays bool
	// WithBookings asks for that of each Transaction.
	WithBookings bool
	// WithPostings gives each posting a debit and a credit of its own in Transaction.Legs. Only Live tells them.
	WithPostings bool
	// WithMetadata asks for the current metadata of each Transaction. Only Live tells it.
	WithMetadata bool
}

// Last is the last day that counts. Nothing is dated after today.
func (s Scope) Last() ledger.Day { return cmp.Or(s.To, ledger.LastDay) }

// Account is an account as reports show it.
type Account struct {
	Name     string
	Kind     ledger.Kind
	Currency string
	Decimals int
}

// Type is the name of its kind, such as "asset".
func (a Account) Type() string { return book.KindNames[a.Kind] }

// Decimal writes an amount of its currency with all decimals, such as "-1250.50".
func (a Account) Decimal(amount ledger.Amount) string {
	if amount < 0 {
		return "-" + money.FormatDecimal(-int64(amount), a.Decimals)
	}
	return money.FormatDecimal(int64(amount), a.Decimals)
}

// Shown returns an account of a ledger as this scope names it. Where all ledgers stand together, the
// ledger's name comes first, also before a currency that means something else in each ledger.
func (s Scope) Shown(ledgerName string, a Account, ownCurrency bool) Account {
	if s.Ledger == "" {
		if a.Name = ledgerName + ":" + a.Name; ownCurrency || a.Currency == money.Token {
			a.Currency = ledgerName + ":" + a.Currency
		}
	}
	return a
}

// Row is a line of the trial balance. Debits are positive.
type Row struct {
	Account
	Opening, Debits, Credits, Closing ledger.Amount
	BalanceDays                       ledger.Amount // see ledger.Account.BalanceDays
}

// RowOf makes the row of one account, and tells whether the trial balance lists it.
func RowOf(a Account, sums ledger.Sums) (Row, bool) {
	row := Row{Account: a, Opening: -sums.Opening, Debits: sums.Debits, Credits: sums.Credits, Closing: -sums.Opening + sums.Debits - sums.Credits}
	return row, sums != ledger.Sums{}
}

// Entry is what the journal and a statement both say of a transaction. Its texts may be a customer's.
type Entry struct {
	ID          string
	Day         ledger.Day
	Reference   string
	Description string
}

// Transaction is one of the journal.
type Transaction struct {
	Entry
	Legs     []Leg
	Reverses string            // the id of the transaction that it reverses; only Live tells it
	Booking  Booking           // see Scope.WithBookings
	Metadata map[string]string // see Scope.WithMetadata
}

// Leg is the net effect of a transaction on one account. Debits are positive, and it is never 0.
type Leg struct {
	Account
	Debit ledger.Amount
}

// Statement is signed like the account's balance: Opening plus the amounts of the Lines is Closing.
type Statement struct {
	Account
	Ledger           string
	From, To         ledger.Day // From is zero for the beginning
	Opening, Closing ledger.Amount
	Debits, Credits  ledger.Amount // of its lines, never negative
	Lines            iter.Seq2[Line, error]
	// Interim is when the books were read, if the period was not over then, and otherwise zero. Closing is
	// the balance at that moment. It is the time on the ledger's own clock, written as if that were UTC.
	Interim time.Time
}

// end is the last second that the statement covers, on the ledger's clock. It never lies in the future.
func (s *Statement) end() time.Time {
	if !s.Interim.IsZero() {
		return s.Interim
	}
	return store.Time(int64(s.To+1)*store.Day - store.Second).Std().UTC()
}

// closingDay is the date of the closing balance.
func (s *Statement) closingDay() ledger.Day { return ledger.DayOf(store.TimeOf(s.end())) }

// openingDay is the date of the opening balance, or zero for the beginning. A period that has not begun
// opens with today's balance.
func (s *Statement) openingDay() ledger.Day { return min(s.From, s.closingDay()) }

// closingLabel names the closing balance for people.
func (s *Statement) closingLabel() string {
	if s.Interim.IsZero() {
		return "Closing balance"
	}
	return "Closing balance so far"
}

// Line is one of a statement.
type Line struct {
	Entry
	Amount, Balance ledger.Amount
}

// StatementOf makes a statement but for its lines. It ends today unless the scope says otherwise.
// The offset is that of the ledger's zone at the time now.
func StatementOf(s Scope, a Account, sums ledger.Sums, now store.Time, offset book.Offset) Statement {
	side, today := ledger.Account{Kind: a.Kind}, offset.DayAt(now)
	made := Statement{
		Account: a, Ledger: s.Ledger, From: s.From, To: cmp.Or(s.To, max(s.From, today)), Debits: sums.Debits, Credits: sums.Credits,
		Opening: side.Signed(sums.Opening), Closing: side.Signed(sums.Opening + sums.Credits - sums.Debits),
	}
	if made.To >= today {
		made.Interim = now.Add(int64(offset) * store.Second).Std().UTC()
	}
	return made
}

// Within returns from which name of a ledger a list of all ledgers goes on that begins with a name.
// It is false for a ledger that lies before.
func Within(ledgerName, first string) (rest string, reached bool) {
	if rest, inside := strings.CutPrefix(first, ledgerName+":"); inside {
		return rest, true
	}
	return "", ledgerName+":" > first
}
