package ledgerimport

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"coffer/fsm/ledger"
	"coffer/http/service/bank/statement"
)

// Options say what a file cannot say of itself.
type Options struct {
	Date         ledger.Day     // of a file without the column date
	Dates        string         // DMY, MDY or YMD, where the file leaves that open
	Decimal      string         // point or comma, likewise
	OnlyAccounts bool           // leave out all amounts
	Zone         *time.Location // the ledger's, which no flag sets; UTC if it is nil

	Currencies map[string]string // codes, by what the file has in their place
	Exchange   bool              // balance a transaction in several currencies through accounts of exchange
	Types      map[string]string // in a file of hledger: by the name of an account, for it and those below it
	IDPrefix   string            // in a file of hledger: tells its txnidx from those of other files
}

// currencyOf returns the code for what a file says.
func (o Options) currencyOf(written string) string {
	return strings.ToUpper(cmp.Or(o.Currencies[written], written))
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
	for _, written := range slices.Sorted(maps.Keys(o.Currencies)) {
		flags = append(flags, "--currency "+strconv.QuoteToASCII(written+"="+o.Currencies[written]))
	}
	for _, name := range slices.Sorted(maps.Keys(o.Types)) {
		flags = append(flags, "--type "+strconv.QuoteToASCII(name+"="+o.Types[name]))
	}
	if o.Exchange {
		flags = append(flags, "--exchange")
	}
	if o.IDPrefix != "" {
		flags = append(flags, "--id-prefix "+o.IDPrefix)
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

var knownColumns = slices.Concat(moneyColumns, wholeCopyColumns, []string{"account", "name", "type", "currency", "overdraft", "reference", "description", "reverses", statusColumn, "ceiling", "txnidx", "commodity"})

// form is what the header of a file says.
type form struct {
	kind      Kind
	account   string // the column of the name
	currency  string // that of the currency
	isHledger bool   // it is the CSV of hledger print
	debit     string // the column of the amounts that are added
	credit    string // that of the amounts that are taken off, if there is one
	isCopy    bool   // it has the statuses of accounts and marks reversals, as the journal's format copy does
	isWhole   bool   // it is a copy that also has holds, metadata and the closed period, which those of release 0.6 lack
}

// formOf returns the form of a sheet, or why it has none.
func formOf(s *statement.Sheet, o Options) (f form, fault string) {
	f = form{kind: Balances, account: "account", debit: "debit", credit: "credit", isCopy: s.Has("reverses") && s.Has(statusColumn)}
	f.isWhole = f.isCopy && s.Has(holdColumn)
	if !s.Has("account") {
		f.account = "name"
	}
	f.currency = "currency"
	if !s.Has("currency") {
		f.currency = "commodity"
	}
	f.isHledger = s.Has("txnidx") && !s.Has("transaction", "reference")
	sides := s.Has("debit") && s.Has("credit")
	if f.isHledger && !sides {
		f.debit, f.credit = "amount", ""
	}
	switch {
	case !f.isHledger && (len(o.Types) > 0 || o.IDPrefix != ""):
		return f, "--type and --id-prefix are for the CSV of hledger print, which has the column txnidx: leave them out for this file"
	case f.isHledger && o.OnlyAccounts:
		f.kind = Accounts
		return f, ""
	case f.isHledger && s.Has(f.debit):
		f.kind = Journal
	case o.OnlyAccounts, !s.Has(moneyColumns...) && o.Date == 0:
		return form{kind: Accounts, account: f.account, currency: f.currency, isCopy: f.isCopy, isWhole: f.isWhole}, ""
	case sides && s.Has("transaction", "reference"):
		f.kind = Journal
	case sides && s.Has("date"):
		return f, "a journal needs the column transaction or reference, which says what rows belong together"
	case s.Has("closing") && s.Has("balance"), sides && s.Has("closing", "balance"):
		return f, "the file has more than one set of balance columns (closing, balance, or debit and credit): keep only one of them"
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
	if f.isHledger {
		return append([]string{"txnidx", "date", "description", "account", "amount", "debit", "credit", f.currency}, hledgerColumns...)
	}
	columns := append(map[Kind][]string{
		Journal:  {"date", "description", "transaction", "reference"},
		Balances: {"date"},
	}[f.kind], f.account, "type", f.currency, "overdraft", "ceiling", f.debit, f.credit)
	if f.isCopy {
		columns = append(columns, "reverses", statusColumn)
	}
	if f.isWhole && f.kind == Journal {
		columns = append(columns, wholeCopyColumns...)
	} else if f.isWhole {
		columns = append(columns, metadataColumn)
	}
	return columns
}
