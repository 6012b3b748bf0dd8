package books

import (
	"context"
	"net/url"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/http/service/books/safeguarding"
	"coffer/store"
)

// bankFootnote says why a result is not one column less the other.
const bankFootnote = console.Markup(`<p class="quiet small">Both amounts are as of the statement date. Your own money, unmatched statement lines and money in transit explain the gap ` +
	`between the bank’s balance and what is owed to customers. Open a bank account to see them. Any amount that these items do not explain is shown as a difference. A shortfall also counts what has happened since the statement, as that page shows row by row.</p>`)

// bankBlocks hold each bank account that the reader sees against what is owed. A notice comes with what is wrong.
func (o *overview) bankBlocks(v *console.Visit) []console.Block {
	if !ledger.Ready(v.View) || !slices.ContainsFunc(payment.BankTenants(v.View), v.SeesBooks) {
		return nil
	}
	reader, now := v.Console().Reader, v.Call.Time()
	today := ledger.CalendarOf(v.View).DayAt(v.Now())
	known := o.banks.Answer(v, today, func(ctx context.Context) ([]safeguarding.LatestItem, error) {
		comparison, err := openComparison(ctx, reader)
		if err != nil {
			return nil, err
		}
		return comparison.LatestItems(max(today, comparison.UsualDay(now)))
	})
	seen := slices.DeleteFunc(slices.Clone(known.Value), func(s safeguarding.LatestItem) bool {
		return slices.ContainsFunc(s.APIs(), func(api string) bool { return !v.SeesBooks(api) })
	})
	table := bankTable(seen)
	section := console.Section{Title: "Bank balances compared with what is owed to customers", Note: console.Link(console.Path("books", "safeguarding"), "Safeguarding")}
	switch {
	case known.Pending:
		table.Empty = "The books are being compared with the bank."
	case known.Err != nil:
		table.Empty = "The books could not be compared with the bank."
	case known.Dated != 0:
		section.Note = console.Text("Compared %v · %v", v.When(known.Dated), section.Note)
	}
	section.Blocks = []console.Block{table}
	if len(seen) > 0 {
		section.Blocks = append(section.Blocks, bankFootnote)
	}
	return append(bankNotices(seen), section)
}

func openComparison(ctx context.Context, reader fsm.Reader) (comparison *safeguarding.Comparison, err error) {
	err = readPart(ctx, reader, func(view *store.View) (err error) {
		comparison, err = safeguarding.Open(ctx, view, reader)
		return err
	})
	return comparison, err
}

func safeguardingPath(day ledger.Day) string {
	return console.WithQuery(console.Path("books", "safeguarding"), url.Values{"date": {day.String()}})
}

func bankTable(all []safeguarding.LatestItem) console.Table {
	table := console.Table{Empty: "No bank account has a statement or holds money.", Columns: []console.Column{
		console.Main("Bank account"), console.Free("Result"), console.Free("Statement of"), console.Numeric("At the bank"), console.Numeric("Owed"),
	}}
	for _, s := range all {
		var day, bank console.HTML
		if s.Bank != nil {
			day = valueDate(s.Day)
			bank = console.Amount(*s.Bank, s.Currency)
		}
		table.Add(console.Link(safeguardingPath(dayToSee(&s)), accountLabel(&s.Item)), bankResult(&s), day, bank, console.Amount(s.Owed, s.Currency))
	}
	return table
}

// accountLabel names a bank account by its APIs or its ledger, and its currency.
func accountLabel(i *safeguarding.Item) string {
	if isOfLedger(i) {
		return i.API + ", " + i.Currency
	}
	var labels []string
	for _, api := range console.Platforms {
		if slices.Contains(i.APIs(), api.Value) {
			labels = append(labels, api.Label)
		}
	}
	return strings.Join(labels, " and ") + ", " + i.Currency
}

// bankResult is the worst that can be said of an account.
func bankResult(s *safeguarding.LatestItem) console.HTML {
	difference := differenceWords(s)
	switch {
	case s.IsShort() && difference != "":
		return console.Fail("Now short by " + console.Sum(*s.ShortfallNow, s.Currency) + ", and differs by " + difference)
	case s.IsShort():
		return console.Fail("Now short by " + console.Sum(*s.ShortfallNow, s.Currency))
	case difference != "":
		return console.Fail("Differs by " + difference)
	case s.Cover.Uncovered > 0:
		return console.Fail("No known funds cover " + console.Sum(s.Cover.Uncovered, s.Currency) + " owed to customers")
	case s.Bank == nil && s.Cover.InDollars > 0 && s.Cover.ByHand == 0:
		return "Covered"
	case s.Bank == nil && len(s.Accounts) > 1:
		return console.Quiet("A statement is missing")
	case s.Bank == nil:
		return console.Quiet("No statement yet")
	case s.WasShort():
		return console.Look("Was short by " + console.Sum(*s.Shortfall, s.Currency))
	}
	return "Covered"
}

// bankNotices is one notice about the first account that is short, the first that differs and the first without cover, or none.
func bankNotices(all []safeguarding.LatestItem) []console.Block {
	short := slices.IndexFunc(all, func(s safeguarding.LatestItem) bool { return s.IsShort() })
	differing := slices.IndexFunc(all, func(s safeguarding.LatestItem) bool { return differenceWords(&s) != "" })
	uncovered := slices.IndexFunc(all, func(s safeguarding.LatestItem) bool { return s.Cover.Uncovered > 0 })
	var title string
	switch {
	case short >= 0 && differing >= 0:
		title = "A bank holds less than is owed to customers, and a bank's balance differs from the books"
	case short >= 0:
		title = "A bank holds less than is owed to customers"
	case differing >= 0:
		title = "A bank's balance differs from the books"
	case uncovered >= 0:
		title = "Some of the money owed to customers is not covered by funds"
	default:
		return nil
	}
	var links []console.HTML
	for _, i := range slices.Compact([]int{short, differing, uncovered}) {
		if i >= 0 {
			links = append(links, console.Link(safeguardingPath(dayToSee(&all[i])), "See the figures of "+accountLabel(&all[i].Item)))
		}
	}
	return []console.Block{console.Notice{Tone: console.Failed, Title: title, Text: console.Dotted(links)}}
}
