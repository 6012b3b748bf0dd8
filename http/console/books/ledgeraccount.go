package books

import (
	"cmp"
	"fmt"
	"math"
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
			console.Section{Title: "Statement", Note: console.Text("By value date in %v, newest first", v.books.Zone), Blocks: v.statement(&a)},
		}, metadataBlocks(texts)),
		Aside: append(console.Facts{
			console.F("Type", console.Words(book.KindNames[a.Kind])), console.F("Status", cmp.Or(accountStatus(&a), "Open")), console.F("Overdraft", overdraft),
			console.F("Ceiling", ceiling),
			console.F("Holds", console.Link(holds, "Holds on this account")), console.F("Owner", v.Person(a.Tenant, a.Owner)),
			console.F("Description", console.Typed(texts.Description)), console.F("Created", v.Day(described.CreatedAt)),
			console.F("To correct it", v.journalEntryLink(described.Name)),
		}, v.accountBankFacts(&a)...),
	}, nil
}

// statement is one page of an account's lines, the latest first. The first page has a chart of the balance.
func (v ledgerVisit) statement(a *ledger.Account) []console.Block {
	first, last, from, to := periodFields(v.Visit)
	blocks := []console.Block{v.Filter(first, last)}
	if first.Wrong != "" || last.Wrong != "" {
		return blocks
	}
	files := statementFiles(v.Visit, a, from, to)
	end := cmp.Or(to, ledger.LastDay)
	if from != 0 || to != 0 {
		through := func(day ledger.Day) console.HTML {
			debits, credits := a.Through(v.View, day)
			return console.AmountOn(v.View, a, a.Signed(credits-debits))
		}
		blocks = append(blocks, console.Facts{console.F("Opening balance", through(from-1)), console.F("Closing balance", through(end))})
	}
	table := console.Table{
		Columns: []console.Column{
			console.Main("What"), {Head: "Other account", Class: "free other", Labeled: true}, console.State("Value date"), console.Amounts("Change"), console.Numeric("Balance"),
		},
		Empty: "Nothing was booked in this period.",
	}
	var latest ledger.Day
	unreadable := console.TryArchive(func() {
		at := lineBefore(v.Visit, end)
		for line := range a.LinesBack(v.View, at, from) {
			if len(table.Rows) == console.PageRows {
				table.Older = v.With("before", fmt.Sprintf("%s.%d", at.Day, at.Height))
				return
			}
			v.addLine(&table, a, &line)
			at = line.Position
			latest = max(latest, line.Day)
		}
	})
	if latest != 0 && v.Param("before") == "" {
		blocks = append([]console.Block{v.balanceChart(a, from, latest)}, blocks...)
	}
	return slices.Concat(blocks, table.UpToArchive(unreadable), files)
}

func (v ledgerVisit) addLine(table *console.Table, a *ledger.Account, line *ledger.Line) {
	what, others := console.Quiet("Erased entry"), console.HTML("")
	if !line.Fact.Erased {
		f := ledger.FactAt(v.View, line.Height-1)
		what = v.statementLine(&f)
		others = v.otherAccounts(a, &f, line.Net)
	}
	table.Add(what, others, valueDate(line.Day), console.ChangeOn(v.View, a, a.Signed(line.Net)), console.AmountOn(v.View, a, a.Signed(line.Balance)))
}

// statementLine is an entry's description with its reference. A payout or a bank's line is described as in the files of the statement.
func (v ledgerVisit) statementLine(f *ledger.Fact) console.HTML {
	reference := book.ReferenceOf(f)
	what := v.EntryLine(f)
	if console.OfCreatedLedger(f) {
		description := v.BookTexts(book.Heading(v.View, f).Texts).Description
		if description == "" {
			description = books.DescribeBankEntry(v.View, v.Console().Personal, f)
		}
		if book.OriginalOf(f) != "" {
			description = cmp.Or(description, "Reversal")
		} else if book.GivenBackBy(f) != "" {
			description = cmp.Or(description, "Refund")
		}
		what = console.Link(console.Path("ledger", f.Entry.Index+1), cmp.Or(console.Shortened(description), "Transaction"))
	}
	if reference == "" {
		return what
	}
	return console.Text("%v <small>%v</small>", what, reference)
}

// otherAccounts links to the first accounts that stand on the other side of an entry, in the currency of the account a.
func (v ledgerVisit) otherAccounts(a *ledger.Account, f *ledger.Fact, net ledger.Amount) (links console.HTML) {
	const maxNamed = 2
	count := 0
	for _, leg := range f.Legs {
		isOpposite := leg.Net != 0 && (leg.Net < 0) != (net < 0) && cmp.Or(leg.Currency, f.Currency) == a.Currency
		if !isOpposite {
			continue
		}
		count++
		if other, _ := ledger.Get(v.View, leg.Account); count <= maxNamed && other.Tenant == a.Tenant {
			links += console.Text("%v<br>", statementLink(v.Visit, leg.Account))
		}
	}
	if count > maxNamed {
		links += console.Quiet("and " + console.Number(count-maxNamed) + " more")
	}
	return links
}

// lineBefore is where the page before has ended, but never behind the last day of the period.
func lineBefore(v *console.Visit, last ledger.Day) ledger.Position {
	date, digits, _ := strings.Cut(v.Param("before"), ".")
	day, ok := ledger.ParseDay(date)
	height, err := strconv.ParseUint(digits, 10, 64)
	if !ok || err != nil || day > last {
		return ledger.Position{Day: last, Height: math.MaxUint64}
	}
	return ledger.Position{Day: day, Height: height}
}

// valueDate is a day of a ledger, which does not depend on the reader's zone.
func valueDate(day ledger.Day) console.HTML {
	return console.Text(`<time datetime="%v">%v</time>`, day, day)
}
