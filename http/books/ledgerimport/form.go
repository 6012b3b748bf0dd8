package ledgerimport

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coffer/fsm/ledger"
	"coffer/http/rail/statement"
)

// Options say what a file cannot say of itself.
type Options struct {
	Date         ledger.Day     // of a file without the column date
	Dates        string         // DMY, MDY or YMD, where the file leaves that open
	Decimal      string         // point or comma, likewise
	OnlyAccounts bool           // leave out all amounts
	Zone         *time.Location // the ledger's, which no flag sets; UTC if it is nil
}

func (o Options) zone() *time.Location { return cmp.Or(o.Zone, time.UTC) }

// String writes the options as the flags that set them.
func (o Options) String() string {
	var flags []string
	if o.Date != 0 {
		flags = append(flags, "--date "+o.Date.String())
	}
	if o.Dates != "" {
		flags = append(flags, "--dates "+o.Dates)
	}
	if o.Decimal != "" {
		flags = append(flags, "--decimal "+o.Decimal)
	}
	if o.OnlyAccounts {
		flags = append(flags, "--only-accounts")
	}
	return strings.Join(flags, " ")
}

// Kind is what a file holds.
type Kind string

// The kinds of file.
const (
	Accounts Kind = "accounts"
	Balances Kind = "opening balances"
	Journal  Kind = "journal"
)

// moneyColumns show that a file is more than a list of accounts, although not all of them are read.
var moneyColumns = []string{"date", "transaction", "debit", "credit", "balance", "closing", "amount", "opening", "debits", "credits"}

var knownColumns = slices.Concat(moneyColumns, []string{"account", "name", "type", "currency", "overdraft", "reference", "description", "reverses", statusColumn})

// form is what the header of a file says.
type form struct {
	kind    Kind
	account string // the column of the name
	debit   string // the column of the amounts that are added
	credit  string // that of the amounts that are taken off, if there is one
	isCopy  bool   // it has the statuses of accounts and marks reversals, as the journal's format copy does
}

// formOf returns the form of a sheet, or why it has none.
func formOf(s *statement.Sheet, o Options) (f form, fault string) {
	f = form{kind: Balances, account: "account", debit: "debit", credit: "credit", isCopy: s.Has("reverses") && s.Has(statusColumn)}
	if !s.Has("account") {
		f.account = "name"
	}
	switch sides := s.Has("debit") && s.Has("credit"); {
	case o.OnlyAccounts, !s.Has(moneyColumns...) && o.Date == 0:
		return form{kind: Accounts, account: f.account, isCopy: f.isCopy}, ""
	case sides && s.Has("transaction", "reference"):
		f.kind = Journal
	case sides && s.Has("date"):
		return f, "a journal needs the column transaction or reference, which says what rows belong together"
	case s.Has("closing") && s.Has("balance"), sides && s.Has("closing", "balance"):
		return f, "the balances may be in closing, in balance, or in debit and credit: keep only one of them"
	case s.Has("closing"):
		f.debit, f.credit = "closing", ""
	case s.Has("balance"):
		f.debit, f.credit = "balance", ""
	case !sides:
		return f, "the amounts must be in the columns debit and credit, in balance, or in closing. To take only the accounts, add --only-accounts"
	}
	switch {
	case s.Has("date") && o.Date != 0:
		fault = "the file has the column date, so leave out --date"
	case !s.Has("date") && o.Date == 0:
		fault = "the file has no column date: give the day of its amounts, such as --date 2026-10-31. To take only the accounts, add --only-accounts"
	}
	return f, fault
}

// columns are those that are read.
func (f form) columns() []string {
	columns := append(map[Kind][]string{
		Journal:  {"date", "description", "transaction", "reference"},
		Balances: {"date"},
	}[f.kind], f.account, "type", "currency", "overdraft", f.debit, f.credit)
	if f.isCopy {
		columns = append(columns, "reverses", statusColumn)
	}
	return columns
}
