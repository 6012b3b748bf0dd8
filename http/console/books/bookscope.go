package books

import (
	"slices"

	"github.com/dustin/go-humanize/english"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/console"
	"coffer/http/service/books"
)

// maxLedgers bounds the ledgers whose sums one page adds up.
const maxLedgers = 1000

// bookChoice is the ledger and the period that a page of the section is asked for.
type bookChoice struct {
	books.Scope
	today   ledger.Day
	label   string          // of the ledger
	ledgers []string        // that the scope covers; more than maxLedgers if not all are listed
	ready   bool            // all of them can be read
	fields  []console.Field // ledger, from and to
}

// wrong reports whether the period cannot be read. Its fields say why.
func (c *bookChoice) wrong() bool {
	return slices.ContainsFunc(c.fields, func(f console.Field) bool { return f.Wrong != "" })
}

// chooseBooks reads the query. Without a ledger it means all that the reader sees.
func chooseBooks(v *console.Visit) (c bookChoice, err error) {
	c.Ledger = v.Param("ledger")
	c.ready = ledger.Ready(v.View)
	choice := console.Field{Name: "ledger", Label: "Ledger", Value: c.Ledger, Choices: []console.Choice{{Value: "", Label: "All ledgers"}}}
	for l := range book.All(v.View) {
		if len(c.ledgers) > maxLedgers {
			break
		}
		if !v.SeesBooks(l.Name) {
			continue
		}
		c.ledgers = append(c.ledgers, l.Name)
		if len(c.ledgers) <= console.PartnersOffered {
			choice.Choices = append(choice.Choices, console.Choice{Value: l.Name, Label: ledgerLabel(v, l.Name)})
		}
	}
	c.label = ledgerLabel(v, c.Ledger)
	if c.Ledger != "" {
		l, found := book.Find(v.View, c.Ledger)
		if !found || !v.SeesBooks(l.Name) {
			return c, console.ErrNotFound
		}
		c.ledgers = []string{l.Name}
		c.ready = l.Ready(v.View)
		if !slices.Contains(choice.Choices, console.Choice{Value: l.Name, Label: c.label}) {
			choice.Choices = append(choice.Choices, console.Choice{Value: l.Name, Label: c.label})
		}
	}
	c.today, err = today(v, c.Ledger)
	if err != nil {
		return c, err
	}
	c.fields = append([]console.Field{choice}, choosePeriod(v, &c)...)
	return c, nil
}

// choosePeriod takes the dates of the query, else its month, else the current month.
func choosePeriod(v *console.Visit, c *bookChoice) []console.Field {
	first, last, from, to := periodFields(v)
	if query := v.Request.URL.Query(); !query.Has("from") && !query.Has("to") {
		day, ok := c.today, true
		if query.Has("month") {
			day, ok = ledger.ParseDay(v.Param("month") + "-01")
		}
		if ok {
			from, to = monthOf(day)
			first.Value = from.String()
			last.Value = to.String()
		} else {
			first.Wrong = "Give a month such as 2026-11, or two dates."
		}
	}
	c.From = from
	c.To = to
	return []console.Field{first, last}
}

// periodFields reads the dates of the query. Each is 0 if it is left out.
func periodFields(v *console.Visit) (first, last console.Field, from, to ledger.Day) {
	first, from = v.DateField("from", "From")
	last, to = v.DateField("to", "To")
	if to != 0 && to < from {
		last.Wrong = "The period ends before it begins."
	}
	return first, last, from, to
}

// period says in words which days count.
func (c *bookChoice) period() string {
	switch first, last := monthOf(c.From); {
	case c.From == 0 && c.To == 0:
		return "all time"
	case c.From == 0:
		return "through " + c.To.String()
	case c.To == 0:
		return "from " + c.From.String()
	case c.From == first && c.To == last:
		return console.DateOf(first).Format("January 2006")
	}
	return c.From.String() + " to " + c.To.String()
}

// bookFilter is what stands at the top of a report: the section's pages, the form, and the usual periods.
func bookFilter(v *console.Visit, c *bookChoice, more ...console.Field) []console.Block {
	first, last := monthOf(c.today)
	before, _ := monthOf(first - 1)
	link := func(words string, from, to ledger.Day) console.HTML {
		return console.Link(console.WithQuery(v.Request.URL.EscapedPath(), scopeQuery(books.Scope{Ledger: c.Ledger, From: from, To: to})), words)
	}
	blocks := []console.Block{bookLinks(v, c.Scope), v.Filter(slices.Concat(c.fields, more)...), console.Paragraph(console.Dotted([]console.HTML{
		link("This month", first, last), link("Last month", before, first-1),
		link("This year", c.today-ledger.Day(console.DateOf(c.today).YearDay()-1), last), link("All time", 0, 0),
	}))}
	unseen := unseenAPIs(v)
	if c.Ledger == "" && len(unseen) > 0 {
		blocks = append(blocks, console.Paragraph(console.Quiet("The ledgers of "+english.WordSeries(unseen, "and")+" are not included. You need the accountant role to see them here.")))
	}
	return blocks
}

// unseenAPIs names those that have books which the reader does not see.
func unseenAPIs(v *console.Visit) (labels []string) {
	for _, api := range everyAPI {
		if v.HasBooks(api.Value) && !v.SeesBooks(api.Value) {
			labels = append(labels, api.Label)
		}
	}
	return labels
}
