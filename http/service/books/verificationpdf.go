package books

import (
	"fmt"
	"io"
	"time"

	"coffer/http/service/books/typeset"
)

const verificationTitle = "Verification of exported books"

// Verification is the wording of the report on an auditor's export. Only Verdict and Checks are never empty.
type Verification struct {
	At         time.Time   // the date of the file
	Facts      [][2]string // with their labels; each further page repeats the first two
	Verdict    string
	Finding    string
	Proved     []string
	NotCovered []string
	TotalsNote string
	Ledgers    []VerifiedLedger
	Checks     []VerifiedCheck
}

// VerifiedLedger is a table with the totals of a ledger. Its first row names the columns. All cells but the first are amounts.
type VerifiedLedger struct {
	Heading string
	Rows    [][]string
}

// VerifiedCheck is one step of a verification.
type VerifiedCheck struct{ Name, Result, Note, Explanation string }

// WritePDF writes the report for an audit file.
func (v *Verification) WritePDF(out io.Writer) error {
	p := verificationSheets{paper: newPaper(verificationTitle, v.At), facts: v.Facts[:min(len(v.Facts), 2)]}
	p.head(verificationTitle, v.Facts)
	p.y += rowHeight
	p.banner(v.Verdict)
	p.paragraph(left+padding, plainStyle, v.Finding)
	p.list("What was proved", v.Proved)
	p.list("What is not covered", v.NotCovered)
	p.ledgers(v)
	p.checks(v.Checks)
	p.numberPages()
	if err := p.pdf.Output(out); err != nil {
		return fmt.Errorf("write the PDF: %w", err)
	}
	return nil
}

// verificationSheets are the pages of a verification's report while they are filled.
type verificationSheets struct {
	*paper
	facts [][2]string // which each further page repeats
}

// need goes on to a new page unless this one has so much room.
func (p verificationSheets) need(height float64) {
	if p.y+height > bottom {
		p.head(verificationTitle, p.facts)
		p.y += rowHeight
	}
}

// paragraph prints a text from x to the right margin.
func (p verificationSheets) paragraph(x float64, style typeset.Style, text string) {
	p.y += padding
	for _, row := range p.text.Wrap(OneLine(text), style, right-padding-x) {
		p.need(rowHeight)
		p.text.Draw(x, p.y+ascent, row)
		p.y += rowHeight
	}
}

// banner prints one row on a tinted band.
func (p verificationSheets) banner(text string) {
	p.band()
	p.paragraph(left+padding, strongStyle, text)
	p.y += padding
}

// section prints a heading, which does not end a page.
func (p verificationSheets) section(heading string) {
	p.y += rowHeight
	p.need(5 * sumHeight)
	p.paragraph(left+padding, strongStyle, heading)
	p.y += padding
	p.pdf.Line(left, p.y, right, p.y)
}

func (p verificationSheets) list(heading string, items []string) {
	const indent = 4.0
	if len(items) > 0 {
		p.section(heading)
	}
	for _, item := range items {
		p.need(2 * sumHeight)
		p.y += padding
		p.put(left+padding, plainStyle, "•")
		p.y -= padding
		p.paragraph(left+padding+indent, plainStyle, item)
	}
}

func (p verificationSheets) ledgers(v *Verification) {
	if len(v.Ledgers) == 0 {
		return
	}
	p.section("Ledgers and their totals")
	p.paragraph(left+padding, plainStyle, v.TotalsNote)
	for _, l := range v.Ledgers {
		p.y += 2 * padding
		p.need(4 * sumHeight)
		p.paragraph(left+padding, strongStyle, l.Heading)
		p.y += padding
		p.band()
		for _, row := range l.Rows {
			p.need(sumHeight)
			p.totals(row)
		}
	}
}

// totals prints a currency, and after it amounts that end at their columns.
func (p verificationSheets) totals(cells []string) {
	const column = 38.0
	p.y += padding
	p.put(left+padding, plainStyle, cells[0])
	for i := 1; i < len(cells); i++ {
		p.putBefore(right-padding-float64(len(cells)-1-i)*column, plainStyle, cells[i])
	}
	p.y += rowHeight + padding
	p.pdf.Line(left, p.y, right, p.y)
}

func (p verificationSheets) checks(checks []VerifiedCheck) {
	const noteLeft = textLeft + 16
	p.section("The checks")
	for _, c := range checks {
		p.need(3 * sumHeight)
		p.y += padding
		p.put(left+padding, plainStyle, c.Name)
		p.put(textLeft, strongStyle, c.Result)
		p.y -= padding
		p.paragraph(noteLeft, plainStyle, c.Note)
		if c.Explanation != "" {
			p.y -= padding
			p.paragraph(noteLeft, smallStyle, c.Explanation)
		}
	}
}
