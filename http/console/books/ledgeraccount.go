package books

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/http/service/books"
)

// accountStatus is empty for an account that is open.
func accountStatus(a *ledger.Account) string {
	switch {
	case a.Flags&ledger.Closed != 0:
		return "Closed"
	case a.Flags&(ledger.Freezes|ledger.Stopped) != 0:
		return "Frozen"
	case a.Flags&ledger.Inactive != 0:
		return "Inactive"
	}
	return ""
}

// aboutAccount is what the name of an account does not say: whose it is, else its status.
func aboutAccount(v *console.Visit, a *ledger.Account) string {
	if a.Owner != "" && !v.OnlyBooks(a.Tenant) {
		return v.AccountName(a.ID)
	}
	return accountStatus(a)
}

// showAccount answers: what is on this account, and how did it get there?
func showAccount(v ledgerVisit) (console.Content, error) {
	a, found := ledger.Named(v.View, v.books.Name, v.Param("account"))
	if !found {
		return console.Content{}, console.ErrNotFound
	}
	described, overdraft := book.Describe(v.View, a), console.HTML("Unlimited")
	if limit := book.OverdraftOf(&a); limit != book.Unlimited {
		overdraft = console.AmountOn(v.View, &a, limit)
	}
	var ceiling console.HTML
	if limit := book.CeilingOf(&a); limit != book.Unlimited {
		ceiling = console.AmountOn(v.View, &a, limit)
	}
	texts := v.BookTexts(described.Texts)
	holds := console.Path("ledgers", v.books.Name, "holds") + "?" + url.Values{"account": {described.Name}}.Encode()
	return console.Content{
		Headline: described.Name, Lead: v.trail(described.Name),
		Blocks: slices.Concat([]console.Block{
			console.Figures{
				console.F("Balance", console.AmountOn(v.View, &a, a.Signed(a.Balance()))), console.F("Held", console.AmountOn(v.View, &a, a.Pending)),
				console.F("Available", console.AmountOn(v.View, &a, a.Free())),
			},
		}, freezeBlocks(v.Visit, v.books, described.Name, &a), tasks.PostingOn(v.Visit, a.ID), []console.Block{
			console.Section{Title: "Statement", Note: console.Text("By value date in %v, oldest first", v.books.Zone), Blocks: v.statementOrFilter(&a)},
		}, metadataBlocks(texts)),
		Aside: console.Facts{
			console.F("Type", console.Words(book.KindNames[a.Kind])), console.F("Status", cmp.Or(accountStatus(&a), "Open")), console.F("Overdraft", overdraft),
			console.F("Ceiling", ceiling),
			console.F("Holds", console.Link(holds, "Holds on this account")), console.F("Owner", v.Person(a.Tenant, a.Owner)),
			console.F("Description", console.Typed(texts.Description)), console.F("Created", v.Day(described.CreatedAt)),
			console.F("To correct it", v.correctionLink(url.Values{"debit": {described.Name}})),
		},
	}, nil
}

// statementOrFilter is statement. Where the reader has named no period and the first lines are
// unavailable, it offers to choose one, so that the account's page still opens.
func (v ledgerVisit) statementOrFilter(a *ledger.Account) (blocks []console.Block) {
	if v.Request.URL.RawQuery != "" {
		return v.statement(a)
	}
	if console.TryArchive(func() { blocks = v.statement(a) }) != nil {
		first, last, _, _ := periodFields(v.Visit)
		return []console.Block{v.Filter(first, last), console.OlderUnavailable}
	}
	return blocks
}

// statement is one page of an account's lines. Opening and closing balance are those of the whole period.
func (v ledgerVisit) statement(a *ledger.Account) []console.Block {
	first, last, from, to := periodFields(v.Visit)
	if first.Wrong != "" || last.Wrong != "" {
		return []console.Block{v.Filter(first, last)}
	}
	files := statementFiles(v.Visit, a, from, to)
	to = cmp.Or(to, ledger.LastDay)
	through := func(day ledger.Day) console.HTML {
		debits, credits := a.Through(v.View, day)
		return console.AmountOn(v.View, a, a.Signed(credits-debits))
	}
	table := console.Table{
		Columns: []console.Column{console.Main("What"), console.State("Value date"), console.Amounts("Change"), console.Numeric("Balance")},
		Empty:   "Nothing was booked in this period.",
	}
	at := lineAfter(v.Visit, from)
	for line := range a.Lines(v.View, at, to) {
		if len(table.Rows) == console.PageRows {
			table.Next = v.With("after", fmt.Sprintf("%s.%d", at.Day, at.Height))
			break
		}
		what := console.Quiet("Erased entry")
		at = line.Position
		if !line.Fact.Erased {
			what = v.statementLine(line.Fact)
		}
		table.Add(what, valueDate(line.Day), console.ChangeOn(v.View, a, a.Signed(line.Net)), console.AmountOn(v.View, a, a.Signed(line.Balance)))
	}
	return append([]console.Block{
		v.Filter(first, last), console.Facts{console.F("Opening balance", through(from-1)), console.F("Closing balance", through(to))},
		table,
	}, files...)
}

// statementLine describes a payout or a bank's line as the files of the statement do.
func (v ledgerVisit) statementLine(f *ledger.Fact) console.HTML {
	if console.OfCreatedLedger(f) && book.Summary(v.View, f).Texts == "" {
		if description := books.DescribeBankEntry(v.View, v.Console().Personal, f); description != "" {
			return v.EntryLineWith(f, description)
		}
	}
	return v.EntryLine(f)
}

// lineAfter is where the page before has ended, but never before the first day of the period.
func lineAfter(v *console.Visit, from ledger.Day) ledger.Position {
	date, digits, _ := strings.Cut(v.Param("after"), ".")
	day, ok := ledger.ParseDay(date)
	height, err := strconv.ParseUint(digits, 10, 64)
	if !ok || err != nil || day < from {
		return ledger.Position{Day: from}
	}
	return ledger.Position{Day: day, Height: height}
}

// valueDate is a day of a ledger, which does not depend on the reader's zone.
func valueDate(day ledger.Day) console.HTML {
	return console.Text(`<time datetime="%v">%v</time>`, day, day)
}
