package books

import (
	"net/http"
	"slices"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/service/books"
	"coffer/http/service/books/safeguarding"
)

// serve reads in many views, so it is no Show. Small books are compared anew for each request.
func (kept *keptReports) serve(v *console.Visit) (api.Responder, error) {
	field, day := v.DateField("date", "At the end of")
	var comparison *safeguarding.Comparison
	var content console.Content
	large := false
	err := v.Read(func() (err error) {
		comparison, err = safeguarding.Open(v.Call.Context, v.View, v.Console().Reader)
		if err != nil {
			return err
		}
		sees := func(api string) bool { return v.Holds(identity.Accountant) || v.Sees(api) }
		comparison.Keep(sees)
		if day == 0 {
			day = comparison.UsualDay(v.Call.Time())
		}
		large = ledger.Size(v.View) > maxEntriesCompared
		if large {
			content, err = kept.content(v, day, sees)
		}
		return err
	})
	if err == nil && !large {
		var report safeguarding.Report
		report, err = comparison.Report(day)
		content = safeguardingContent(report)
	}
	if ledger.ErrNotReady.Is(err) {
		return v.Answer(http.StatusOK, beingIndexed()), nil
	}
	if err != nil {
		return nil, err
	}
	field.Value = day.String()
	content.Blocks = append([]console.Block{v.Filter(field)}, content.Blocks...)
	return v.Answer(http.StatusOK, content), nil
}

func safeguardingContent(report safeguarding.Report) console.Content {
	table := console.Table{Empty: "No bank account has a statement or holds money on this day.", Columns: []console.Column{
		console.Main("Bank account"), console.Numeric("Bank"), console.Numeric("Owed"), console.Numeric("Own"),
		console.Numeric("Unmatched"), console.Numeric("In transit"), console.Numeric("Difference"),
		console.Numeric("Shortfall"),
	}}
	var between []console.Block
	var notices []console.Block
	var drawable []console.Block
	var stated, partlyStated, differs, wasShort bool
	for _, i := range report.Items {
		bank, rest := balanceCell(i.Bank, i.CarriedFrom, i.Currency), differenceCell(i.Difference, i.Currency)
		stated = stated || i.Bank != nil
		differs = differs || i.Differs()
		for _, b := range i.BankAccounts {
			differs = differs || b.Differs()
			partlyStated = partlyStated || i.Bank == nil && b.Bank != nil
		}
		if i.IsShort() {
			notices = append(notices, shortfallNotice(&i))
		}
		if i.BehindUSDC > 0 {
			drawable = append(drawable, console.Paragraph(console.Plain(i.DrawableText())))
		}
		if i.BehindExchange > 0 {
			drawable = append(drawable, console.Paragraph(console.Plain(i.BehindExchangeText())))
		}
		wasShort = wasShort || i.WasShort()
		table.Add(console.Text("%v<br>%v", holderLink(&i), console.Quiet(accountNumbers(&i))), bank, console.Amount(i.Owed, i.Currency), console.Amount(i.Own, i.Currency),
			console.Amount(i.Unmatched, i.Currency), console.Amount(i.InTransit, i.Currency), rest, shortfallCell(&i))
		between = append(between, bankAccountsBlocks(&i)...)
		between = append(between, workingsBlocks(&i, report.Date)...)
		if len(i.Between) > 0 {
			between = append(between, entriesBetween(&i))
		}
	}
	content := console.Content{
		Headline: "No imported bank statement has a balance for " + report.Date, Blocks: slices.Concat(notices, []console.Block{table}, drawable, between),
		Lead: "The bank's closing balance must equal the sum of what is owed to customers, your own money, unmatched statement lines and money in transit. It must never be less than what is owed to customers.",
	}
	if len(report.Cover) > 0 {
		content.Blocks = append(content.Blocks, coverTable(report.Cover))
	}
	if len(report.NotCovered) > 0 {
		content.Blocks = append(content.Blocks, console.Paragraph(console.Plain(report.NotCoveredText())))
	}
	switch {
	case len(notices) > 0:
		content.Headline = "A bank holds less than is owed to customers"
	case slices.ContainsFunc(report.Cover, func(c safeguarding.Cover) bool { return c.Uncovered > 0 }):
		content.Headline = "Some of the money owed to customers is not covered by funds"
	case differs:
		content.Headline = "A bank's balance differs from the books"
	case wasShort:
		content.Headline = "A bank held less than was owed to customers on " + report.Date
	case partlyStated:
		content.Headline = "Not every bank account has a balance for " + report.Date
	case stated:
		content.Headline = "All bank statement balances reconcile with the books"
	}
	return content
}

func coverTable(covers []safeguarding.Cover) console.Block {
	table := console.Table{Columns: []console.Column{
		console.Main("API"), console.Numeric("Owed"), console.Numeric("On a blockchain"), console.Numeric("Spare dollars at the bank"),
		console.Numeric("Only confirmed by staff"), console.Numeric("Not backed by funds"),
	}}
	for _, c := range covers {
		uncovered := console.Quiet("None")
		if c.Uncovered > 0 {
			uncovered = console.Fail(console.Amount(c.Uncovered, c.Currency))
		}
		table.Add(strings.ToUpper(c.API), console.Amount(c.Owed, c.Currency), console.Amount(c.OnChain, c.Currency), console.Amount(c.InDollars, c.Currency),
			console.Amount(c.ByHand, c.Currency), uncovered)
	}
	legend := console.Paragraph("Spare dollars are US dollars at the bank that are owed to nobody, and that back dollar stablecoins one for one. " +
		"The last column is money owed to customers that no known funds back; a shortfall that is shown for a bank account is not counted again. " +
		"If it shows an amount, import any missing bank statements, or pay in the funds.")
	return console.Titled("Funds that now back customer balances in currencies without a bank statement", table, legend)
}

// isOfLedger reports whether the bank account is that of a bound ledger, and not of payment APIs.
func isOfLedger(i *safeguarding.Item) bool { return i.Books != nil }

// holderName is the name of a bank account's ledger, or its APIs in capitals.
func holderName(i *safeguarding.Item) string {
	if isOfLedger(i) {
		return i.API
	}
	return strings.ToUpper(i.API)
}

func holderLink(i *safeguarding.Item) console.HTML {
	if isOfLedger(i) {
		return console.Link(console.Path("ledgers", i.API, "bank"), i.API)
	}
	return console.Plain(holderName(i))
}

func shortfallNotice(i *safeguarding.Item) console.Block {
	return console.Notice{
		Tone: console.Failed, Title: "The bank now holds " + console.Sum(*i.ShortfallNow, i.Currency) + " less than " + holderName(i) + " owes",
		Text: "This shortfall includes all imported statement lines. If an unmatched debit belongs to a customer, book it to that customer. Otherwise pay the missing amount into the bank account.",
	}
}

func shortfallCell(i *safeguarding.Item) console.HTML {
	switch {
	case i.Shortfall == nil:
		return ""
	case i.WasShort():
		return console.Fail(console.Amount(*i.Shortfall, i.Currency))
	}
	return console.Quiet("None")
}

var betweenWords = map[safeguarding.Kind]string{
	safeguarding.Waiting:       "Unmatched: the statement line is not booked yet",
	safeguarding.BankOnly:      "In transit: booked by the bank, but not yet in the books",
	safeguarding.BooksOnly:     "In transit: in the books, but not yet booked by the bank",
	safeguarding.OwnTransfer:   "In transit: a transfer between the ledger’s bank accounts",
	safeguarding.AtStripe:      "In transit: at Stripe",
	safeguarding.PaidOtherwise: "In transit: card payments and manual debits to be settled",
	safeguarding.Dismissed:     "Difference: a statement line was dismissed without a posting",
	safeguarding.Overdue:       "Difference: still missing either at the bank or in the books, and too old to count as in transit",
}

func entriesBetween(i *safeguarding.Item) console.Block {
	table := console.Table{Columns: []console.Column{console.Main("Item"), console.Free("Date"), console.Free("Reference"), console.Numeric("Amount")}}
	for _, e := range i.Between {
		words := console.Plain(betweenWords[e.Kind])
		if e.BankAccount != "" {
			words = console.Text("%v<br>%v", words, console.Quiet("Bank account "+e.BankAccount))
		}
		table.Add(words, e.Date, books.OneLine(e.Reference+" "+string(e.Payment)), console.Change(e.Amount, i.Currency))
	}
	blocks := []console.Block{table}
	if i.Omitted > 0 {
		blocks = append(blocks, console.Paragraph(console.Text("The totals include %v more items that are not listed here.", console.Number(i.Omitted))))
	}
	return console.Titled("Reconciling items between the bank and "+holderName(i)+", in "+i.Currency, blocks...)
}
