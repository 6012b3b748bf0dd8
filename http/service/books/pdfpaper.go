package books

import (
	"fmt"
	"math"
	"time"

	"codeberg.org/go-pdf/fpdf"

	"coffer/http/service/books/typeset"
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

// paper is the pages of any report while they are filled.
type paper struct {
	pdf  *fpdf.Fpdf
	text *typeset.Setter
	y    float64 // the top of the next row
}

// newPaper has no page yet. Nothing in the file depends on when it is made.
func newPaper(title string, dated time.Time) *paper {
	pdf := fpdf.New("P", "mm", "A4", "")
	pdf.SetCatalogSort(true)
	pdf.SetCreationDate(dated)
	pdf.SetModificationDate(dated)
	pdf.SetTitle(title, true)
	pdf.SetCreator("Coffer", false)
	pdf.SetLang("en")
	pdf.SetLineWidth(0.1)
	pdf.SetDrawColor(ruled, ruled, ruled)
	return &paper{pdf: pdf, text: typeset.New(pdf)}
}

// head begins a page with a title, and with labelled facts below it.
func (p *paper) head(title string, facts [][2]string) {
	p.pdf.AddPage()
	p.ink(black)
	p.y = top
	p.put(left+padding, titleStyle, title)
	p.y += 2 * rowHeight
	for _, fact := range facts {
		p.put(left+padding, plainStyle, fact[0])
		for _, row := range p.text.Wrap(fact[1], strongStyle, right-textLeft) {
			p.text.Draw(textLeft, p.y+ascent, row)
			p.y += rowHeight
		}
		p.y += padding / 2
	}
}

// band tints the next row, for a sum.
func (p *paper) band() {
	p.ink(tinted)
	p.pdf.Rect(left, p.y, right-left, sumHeight, "F")
	p.ink(black)
}

// ink sets the shade of text. The fill gets it too, so that the library need not switch for each text.
func (p *paper) ink(shade int) {
	p.pdf.SetFillColor(shade, shade, shade)
	p.pdf.SetTextColor(shade, shade, shade)
}

// put prints a text from x on, without wrapping.
func (p *paper) put(x float64, style typeset.Style, text string) {
	for _, row := range p.text.Wrap(text, style, math.Inf(1)) {
		p.text.Draw(x, p.y+ascent, row)
	}
}

// putBefore prints a text that ends at x.
func (p *paper) putBefore(x float64, style typeset.Style, text string) {
	for _, row := range p.text.Wrap(text, style, math.Inf(1)) {
		p.text.Draw(x-row.Width, p.y+ascent, row)
	}
}

// numberPages comes last. The library's placeholder for the count would also be replaced in a customer's text.
func (p *paper) numberPages() {
	p.y = footer
	for page := 1; page <= p.pdf.PageCount(); page++ {
		p.pdf.SetPage(page)
		p.putBefore(right-padding, plainStyle, fmt.Sprintf("Page %d of %d", page, p.pdf.PageCount()))
	}
}
