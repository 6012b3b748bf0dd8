package books

import (
	"cmp"

	"coffer/fsm/ledger"
	"coffer/http/service/books/typeset"
)

// sheets are the pages of a statement while they are filled.
type sheets struct {
	*paper
	statement *Statement
	column    float64       // the width of each of the three columns of amounts
	balance   ledger.Amount // after the last line so far
}

// newSheets makes the columns wide enough for an amount. The file is dated at the end of what it covers.
func newSheets(s *Statement, largest ledger.Amount) *sheets {
	p := &sheets{paper: newPaper("Statement of "+s.Name+", "+s.period(), s.end()), statement: s, balance: s.Opening}
	p.column = max(22, p.text.Wrap(s.Decimal(-largest), strongStyle, right)[0].Width+3)
	return p
}

func (s *Statement) period() string {
	days := cmp.Or(dayOrNothing(s.From), "from the beginning") + " to " + s.To.String()
	if s.Interim.IsZero() {
		return days
	}
	return days + ", not over on " + s.Interim.Format("2006-01-02 at 15:04")
}

func (p *sheets) textWidth() float64 { return right - padding - 3*p.column - textLeft }

// need goes on to a new page unless this one has so much room.
func (p *sheets) need(height float64) {
	if p.y+height > bottom {
		p.newPage()
		p.sumRow("", "Brought forward", "", "", p.statement.Decimal(p.balance))
	}
}

// newPage begins a page with all that is needed to read it alone.
func (p *sheets) newPage() {
	s, side := p.statement, "credits"
	if (&ledger.Account{Kind: s.Kind}).Signed(1) < 0 {
		side = "debits"
	}
	p.head("Statement of account", [][2]string{
		{"Ledger", s.Ledger}, {"Account", s.Name}, {"Type", s.Type() + ": " + side + " raise the balance"}, {"Period", s.period()}, {"Currency", s.Currency},
	})
	p.y += rowHeight
	p.cells(strongStyle, "Date", "Description", "Debit", "Credit", "Balance")
	p.y += rowHeight + padding
}

func (p *sheets) cells(style typeset.Style, date, label, debit, credit, balance string) {
	p.put(left+padding, style, date)
	p.put(textLeft, style, label)
	for i, amount := range []string{debit, credit, balance} {
		p.putBefore(right-padding-float64(2-i)*p.column, style, amount)
	}
}

// sumRow prints a row that is no transaction, on a tinted band.
func (p *sheets) sumRow(date, label, debit, credit, balance string) {
	p.band()
	p.y += padding
	p.cells(strongStyle, date, label, debit, credit, balance)
	p.y += rowHeight + padding
}

func (p *sheets) remark(text string) {
	p.y += rowHeight
	p.put(textLeft, plainStyle, text)
	p.y += 2 * rowHeight
}
