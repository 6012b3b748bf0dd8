package console

import (
	"cmp"
	"fmt"
	"net/url"
	"strconv"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
)

// statementPath is the address of an account's page in its ledger.
func (v *Visit) statementPath(a *ledger.Account) string {
	return Path("ledgers", a.Tenant, "accounts", ledger.NameOf(v.View, a.ID))
}

// accountStatus is empty for an account that is open.
func accountStatus(a *ledger.Account) string {
	switch {
	case a.Flags&ledger.Closed != 0:
		return "Closed"
	case a.Flags&ledger.Frozen != 0:
		return "Frozen"
	case a.Flags&ledger.Inactive != 0:
		return "Inactive"
	}
	return ""
}

// aboutAccount is what the name of an account does not say: whose it is, else its status.
func (v *Visit) aboutAccount(a *ledger.Account) string {
	if a.Owner != "" && !v.onlyBooks(a.Tenant) {
		return v.accountName(a.ID)
	}
	return accountStatus(a)
}

// showAccount answers: what is on this account, and how did it get there?
func showAccount(v ledgerVisit) (Content, error) {
	a, found := ledger.Named(v.View, v.books.Name, v.Param("account"))
	if !found {
		return Content{}, ErrNotFound
	}
	described, overdraft := book.Describe(v.View, a), HTML("Unlimited")
	if limit := book.OverdraftOf(&a); limit != book.Unlimited {
		overdraft = amountOn(v.View, &a, limit)
	}
	texts := v.texts(described.Texts)
	holds := Path("ledgers", v.books.Name, "holds") + "?" + url.Values{"account": {described.Name}}.Encode()
	return Content{
		Headline: described.Name, Lead: v.trail(described.Name),
		Blocks: append([]Block{
			Figures{
				F("Balance", amountOn(v.View, &a, a.Signed(a.Balance()))), F("Held", amountOn(v.View, &a, a.Pending)),
				F("Available", amountOn(v.View, &a, a.Free())),
			},
			Section{Title: "Statement", Note: Text("By value date in %v, oldest first", v.books.Zone), Blocks: v.statementOrFilter(&a)},
		}, texts.metadataBlocks()...),
		Aside: Facts{
			F("Type", Words(book.KindNames[a.Kind])), F("Status", cmp.Or(accountStatus(&a), "Open")), F("Overdraft", overdraft),
			F("Holds", Link(holds, "Holds on this account")), F("Owner", v.Person(a.Tenant, a.Owner)),
			F("Description", Typed(texts.Description)), F("Created", v.Day(described.CreatedAt)),
		},
	}, nil
}

// dateField reads a date of the query, which is 0 if it is left out or wrong.
func (v *Visit) dateField(name, label string) (Field, ledger.Day) {
	f := Field{Name: name, Label: label, Type: "date", Value: v.Param(name), Optional: true}
	day, ok := ledger.ParseDay(f.Value)
	if !ok && f.Value != "" {
		f.Wrong = "Give a date such as 2026-11-30, from 1971 on."
	}
	return f, day
}

// statementOrFilter is statement. Where the reader has named no period and the first lines are
// unavailable, it offers to choose one, so that the account's page still opens.
func (v ledgerVisit) statementOrFilter(a *ledger.Account) (blocks []Block) {
	if v.Request.URL.RawQuery != "" {
		return v.statement(a)
	}
	if TryArchive(func() { blocks = v.statement(a) }) != nil {
		first, last, _, _ := v.periodFields()
		return []Block{v.Filter(first, last), olderUnavailable}
	}
	return blocks
}

// statement is one page of an account's lines. Opening and closing balance are those of the whole period.
func (v ledgerVisit) statement(a *ledger.Account) []Block {
	first, last, from, to := v.periodFields()
	if first.Wrong != "" || last.Wrong != "" {
		return []Block{v.Filter(first, last)}
	}
	files := v.statementFiles(a, from, to)
	to = cmp.Or(to, ledger.LastDay)
	through := func(day ledger.Day) HTML {
		debits, credits := a.Through(v.View, day)
		return amountOn(v.View, a, a.Signed(credits-debits))
	}
	table := Table{Columns: []Column{Main("What"), State("Value date"), Amounts("Change"), Numeric("Balance")}, Empty: "Nothing was booked in this period."}
	at := v.lineAfter(from)
	for line := range a.Lines(v.View, at, to) {
		if len(table.Rows) == PageRows {
			table.Next = v.With("after", fmt.Sprintf("%s.%d", at.Day, at.Height))
			break
		}
		what := Quiet("Erased entry")
		if at = line.Position; !line.Fact.Erased {
			what = v.entryLine(line.Fact)
		}
		table.Add(what, valueDate(line.Day), changeOn(v.View, a, a.Signed(line.Net)), amountOn(v.View, a, a.Signed(line.Balance)))
	}
	return append([]Block{v.Filter(first, last), Facts{F("Opening balance", through(from-1)), F("Closing balance", through(to))}, table}, files...)
}

// lineAfter is where the page before has ended, but never before the first day of the period.
func (v *Visit) lineAfter(from ledger.Day) ledger.Position {
	date, digits, _ := strings.Cut(v.Param("after"), ".")
	day, ok := ledger.ParseDay(date)
	height, err := strconv.ParseUint(digits, 10, 64)
	if !ok || err != nil || day < from {
		return ledger.Position{Day: from}
	}
	return ledger.Position{Day: day, Height: height}
}

// valueDate is a day of a ledger, which does not depend on the reader's zone.
func valueDate(day ledger.Day) HTML { return Text(`<time datetime="%v">%v</time>`, day, day) }
