package console

import (
	"net/http"
	"slices"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/http/api"
	"coffer/http/books"
	"coffer/http/books/safeguarding"
)

func (c *Console) safeguardingPage() Page {
	return Page{Path: "/books/safeguarding", Title: "Safeguarding", Roles: append(c.staff(), identity.Accountant), Serve: serveSafeguarding}
}

// serveSafeguarding reads in many views, so it is no Show.
func serveSafeguarding(v *Visit) (api.Responder, error) {
	var comparison *safeguarding.Comparison
	err := v.Read(func() (err error) {
		if comparison, err = safeguarding.Open(v.Call.Context, v.View, v.console.Reader); err == nil {
			comparison.Keep(func(api string) bool { return v.Holds(identity.Accountant) || v.Sees(api) })
		}
		return err
	})
	field, day := v.dateField("date", "At the end of")
	var report safeguarding.Report
	if err == nil {
		if day == 0 {
			day = comparison.UsualDay(v.Call.Time())
		}
		report, err = comparison.Report(day)
	}
	if ledger.ErrNotReady.Is(err) {
		return v.Answer(http.StatusOK, beingIndexed()), nil
	}
	if err != nil {
		return nil, err
	}
	field.Value = report.Date
	content := safeguardingContent(report)
	content.Blocks = append([]Block{v.Filter(field)}, content.Blocks...)
	return v.Answer(http.StatusOK, content), nil
}

func safeguardingContent(report safeguarding.Report) Content {
	table := Table{Empty: "No bank account has a statement or holds money on this day.", Columns: []Column{
		Main("Bank account"), Numeric("Bank"), Numeric("Owed"), Numeric("Own"), Numeric("Unmatched"), Numeric("In transit"), Numeric("Difference"),
		Numeric("Shortfall"),
	}}
	var between []Block
	var notices []Block
	stated, differs, wasShort := false, false, false
	for _, i := range report.Items {
		bank, rest := Quiet("No statement"), HTML("")
		if i.Bank != nil {
			bank, rest, stated = Amount(*i.Bank, i.Currency), Quiet("None"), true
		}
		if i.Differs() {
			rest, differs = Fail(Amount(*i.Difference, i.Currency)), true
		}
		if i.IsShort() {
			notices = append(notices, shortfallNotice(&i))
		}
		wasShort = wasShort || i.WasShort()
		table.Add(Text("%v<br>%v", strings.ToUpper(i.API), Quiet(i.Account)), bank, Amount(i.Owed, i.Currency), Amount(i.Own, i.Currency),
			Amount(i.Unmatched, i.Currency), Amount(i.InTransit, i.Currency), rest, shortfallCell(&i))
		if len(i.Between) > 0 {
			between = append(between, entriesBetween(&i))
		}
	}
	content := Content{
		Headline: "No bank has stated a balance for " + report.Date, Blocks: slices.Concat(notices, []Block{table}, between),
		Lead: "The bank's closing balance must equal what is owed, our own money, the lines that wait and the money in transit. It must never be less than what is owed.",
	}
	if len(report.NotCovered) > 0 {
		content.Blocks = append(content.Blocks, Paragraph(Plain(report.NotCoveredText())))
	}
	switch {
	case len(notices) > 0:
		content.Headline = "A bank holds less than is owed"
	case differs:
		content.Headline = "A bank's balance differs from the books"
	case wasShort:
		content.Headline = "A bank held less than was owed on " + report.Date
	case stated:
		content.Headline = "The books explain every stated balance"
	}
	return content
}

func shortfallNotice(i *safeguarding.Item) Block {
	return Notice{
		Tone: Failed, Title: "The bank now holds " + Sum(*i.ShortfallNow, i.Currency) + " less than " + strings.ToUpper(i.API) + " owes",
		Text: "This counts every line that has been imported. Take a waiting debit from its customer, or pay the money in.",
	}
}

func shortfallCell(i *safeguarding.Item) HTML {
	switch {
	case i.Shortfall == nil:
		return ""
	case i.WasShort():
		return Fail(Amount(*i.Shortfall, i.Currency))
	}
	return Quiet("None")
}

var betweenWords = map[safeguarding.Kind]string{
	safeguarding.Waiting:       "Unmatched: the line waits",
	safeguarding.BankOnly:      "In transit: only the bank had booked it",
	safeguarding.BooksOnly:     "In transit: only the books had it",
	safeguarding.AtStripe:      "In transit: at Stripe",
	safeguarding.PaidOtherwise: "In transit: card payments and manual debits to be settled",
	safeguarding.Dismissed:     "Difference: a line was closed without a posting",
	safeguarding.Overdue:       "Difference: the other side has never booked it",
}

func entriesBetween(i *safeguarding.Item) Block {
	table := Table{Columns: []Column{Main("Item"), Free("Date"), Free("Reference"), Numeric("Amount")}}
	for _, e := range i.Between {
		table.Add(betweenWords[e.Kind], e.Date, books.OneLine(e.Reference+" "+string(e.Payment)), Change(e.Amount, i.Currency))
	}
	blocks := []Block{table}
	if i.Omitted > 0 {
		blocks = append(blocks, Paragraph(Text("The figures count %v more.", Number(i.Omitted))))
	}
	return Titled("Between the bank and "+strings.ToUpper(i.API)+", in "+i.Currency, blocks...)
}
