package console

import (
	"slices"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/books"
)

// mostLedgers bounds the ledgers whose sums one page adds up.
const mostLedgers = 1000

// bookChoice is the ledger and the period that a page of the section is asked for.
type bookChoice struct {
	books.Scope
	today   ledger.Day
	label   string   // of the ledger
	ledgers []string // that the scope covers; more than mostLedgers if not all are listed
	ready   bool     // all of them can be read
	fields  []Field  // ledger, from and to
}

// wrong tells that the period cannot be read. Its fields say why.
func (c *bookChoice) wrong() bool {
	return slices.ContainsFunc(c.fields, func(f Field) bool { return f.Wrong != "" })
}

// chooseBooks reads the query. Without a ledger it means all that the reader sees.
func (v *Visit) chooseBooks() (c bookChoice, err error) {
	c.Ledger, c.ready = v.Param("ledger"), ledger.Ready(v.View)
	choice := Field{Name: "ledger", Label: "Ledger", Value: c.Ledger, Choices: []Choice{{"", "All ledgers"}}}
	for l := range book.All(v.View) {
		if len(c.ledgers) > mostLedgers {
			break
		}
		if !v.SeesBooks(l.Name) {
			continue
		}
		if c.ledgers = append(c.ledgers, l.Name); len(c.ledgers) <= partnersOffered {
			choice.Choices = append(choice.Choices, Choice{l.Name, v.ledgerLabel(l.Name)})
		}
	}
	if c.label = v.ledgerLabel(c.Ledger); c.Ledger != "" {
		l, found := book.Find(v.View, c.Ledger)
		if !found || !v.SeesBooks(l.Name) {
			return c, ErrNotFound
		}
		if c.ledgers, c.ready = []string{l.Name}, l.Ready(v.View); !slices.Contains(choice.Choices, Choice{l.Name, c.label}) {
			choice.Choices = append(choice.Choices, Choice{l.Name, c.label})
		}
	}
	if c.today, err = v.today(c.Ledger); err != nil {
		return c, err
	}
	c.fields = append([]Field{choice}, v.choosePeriod(&c)...)
	return c, nil
}

// choosePeriod takes the dates of the query, else its month, else the current month.
func (v *Visit) choosePeriod(c *bookChoice) []Field {
	first, last, from, to := v.periodFields()
	if query := v.Request.URL.Query(); !query.Has("from") && !query.Has("to") {
		day, ok := c.today, true
		if query.Has("month") {
			day, ok = ledger.ParseDay(v.Param("month") + "-01")
		}
		if ok {
			from, to = monthOf(day)
			first.Value, last.Value = from.String(), to.String()
		} else {
			first.Wrong = "Give a month such as 2026-11, or two dates."
		}
	}
	c.From, c.To = from, to
	return []Field{first, last}
}

// periodFields reads the dates of the query. Each is 0 if it is left out.
func (v *Visit) periodFields() (first, last Field, from, to ledger.Day) {
	first, from = v.dateField("from", "From")
	last, to = v.dateField("to", "To")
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
		return dateOf(first).Format("January 2006")
	}
	return c.From.String() + " to " + c.To.String()
}

// bookFilter is what stands at the top of a report: the section's pages, the form, and the usual periods.
func (v *Visit) bookFilter(c *bookChoice, more ...Field) []Block {
	first, last := monthOf(c.today)
	before, _ := monthOf(first - 1)
	link := func(words string, from, to ledger.Day) HTML {
		return Link(withQuery(v.Request.URL.EscapedPath(), scopeQuery(books.Scope{Ledger: c.Ledger, From: from, To: to})), words)
	}
	blocks := []Block{v.bookLinks(c.Scope), v.Filter(slices.Concat(c.fields, more)...), Paragraph(dotted([]HTML{
		link("This month", first, last), link("Last month", before, first-1),
		link("This year", c.today-ledger.Day(dateOf(c.today).YearDay()-1), last), link("All time", 0, 0),
	}))}
	if c.Ledger == "" && !v.Holds(identity.Accountant) {
		blocks = append(blocks, Paragraph(Quiet("The ledgers of VirtuOZ and MyPayVerse are left out. Only an accountant reads them here.")))
	}
	return blocks
}
