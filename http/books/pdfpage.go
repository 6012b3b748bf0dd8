package books

import (
	"cmp"
	"fmt"
	"math"

	"codeberg.org/go-pdf/fpdf"

	"coffer/fsm/ledger"
	"coffer/http/books/typeset"
)

// The measures of a page of A4, in millimetres from its top left corner.
const (
	pageHeight  = 297.0
	left, right = 15.0, 195.0
	top, bottom = 15.0, 277.0
	footer      = 286.0
	textLeft    = 37.0 // of the descriptions
	padding     = 1.2
	rowHeight   = 3.8
	ascent      = 2.9 // from the top of a row to its baseline
	sumHeight   = rowHeight + 2*padding
)

// Shades, from 0 to 255.
const black, grey, ruled, tinted = 0, 90, 200, 238

var (
	titleStyle  = typeset.Style{Points: 15, Bold: true}
	strongStyle = typeset.Style{Points: 8, Bold: true}
	plainStyle  = typeset.Style{Points: 8}
	smallStyle  = typeset.Style{Points: 6.5}
)

// sheets are the pages of a statement while they are filled.
type sheets struct {
	pdf       *fpdf.Fpdf
	text      *typeset.Setter
	statement *Statement
	column    float64       // the width of each of the three columns of amounts
	y         float64       // the top of the next row
	balance   ledger.Amount // after the last line so far
}

// newSheets makes the columns wide enough for an amount. The file is dated at the end of what it covers.
func newSheets(s *Statement, largest ledger.Amount) *sheets {
	pdf := fpdf.New("P", "mm", "A4", "")
	pdf.SetCatalogSort(true)
	pdf.SetCreationDate(s.end())
	pdf.SetModificationDate(s.end())
	pdf.SetTitle("Statement of "+s.Name+", "+s.period(), true)
	pdf.SetCreator("Coffer", false)
	pdf.SetLang("en")
	pdf.SetLineWidth(0.1)
	pdf.SetDrawColor(ruled, ruled, ruled)
	p := &sheets{pdf: pdf, text: typeset.New(pdf), statement: s, balance: s.Opening}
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

// ink sets the shade of text. The fill gets it too, so that the library need not switch for each text.
func (p *sheets) ink(shade int) {
	p.pdf.SetFillColor(shade, shade, shade)
	p.pdf.SetTextColor(shade, shade, shade)
}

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
	p.pdf.AddPage()
	p.ink(black)
	p.y = top
	p.put(left+padding, titleStyle, "Statement of account")
	p.y += 2 * rowHeight
	for _, fact := range [][2]string{
		{"Ledger", s.Ledger}, {"Account", s.Name}, {"Type", s.Type() + ": " + side + " raise the balance"}, {"Period", s.period()}, {"Currency", s.Currency},
	} {
		p.put(left+padding, plainStyle, fact[0])
		for _, row := range p.text.Wrap(fact[1], strongStyle, right-textLeft) {
			p.text.Draw(textLeft, p.y+ascent, row)
			p.y += rowHeight
		}
		p.y += padding / 2
	}
	p.y += rowHeight
	p.cells(strongStyle, "Date", "Description", "Debit", "Credit", "Balance")
	p.y += rowHeight + padding
}

// put prints a text from x on, without wrapping.
func (p *sheets) put(x float64, style typeset.Style, text string) {
	for _, row := range p.text.Wrap(text, style, math.Inf(1)) {
		p.text.Draw(x, p.y+ascent, row)
	}
}

// putBefore prints a text that ends at x.
func (p *sheets) putBefore(x float64, style typeset.Style, text string) {
	for _, row := range p.text.Wrap(text, style, math.Inf(1)) {
		p.text.Draw(x-row.Width, p.y+ascent, row)
	}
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
	p.ink(tinted)
	p.pdf.Rect(left, p.y, right-left, sumHeight, "F")
	p.ink(black)
	p.y += padding
	p.cells(strongStyle, date, label, debit, credit, balance)
	p.y += rowHeight + padding
}

func (p *sheets) remark(text string) {
	p.y += rowHeight
	p.put(textLeft, plainStyle, text)
	p.y += 2 * rowHeight
}

// numberPages comes last. The library's placeholder for the count would also be replaced in a customer's text.
func (p *sheets) numberPages() {
	p.y = footer
	for page := 1; page <= p.pdf.PageCount(); page++ {
		p.pdf.SetPage(page)
		p.putBefore(right-padding, plainStyle, fmt.Sprintf("Page %d of %d", page, p.pdf.PageCount()))
	}
}
