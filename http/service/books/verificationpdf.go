package books

import (
	"fmt"
	"io"
	"strings"
	"time"

	"coffer/http/service/books/typeset"
	"coffer/snapshot/audit"
)

const verificationTitle = "Verification of exported books"

// verdictWords say what the last line of a verification means.
var verdictWords = map[string]string{
	"verified":   "Verified: no check has failed.",
	"REFUSED":    "REFUSED: a check has failed, so do not rely on this export.",
	"NOT JUDGED": "NOT JUDGED: the export could not be checked.",
}

// WriteVerification writes the report of coffer verify snapshot as a PDF, whatever its verdict. The file is dated at the given time.
func WriteVerification(out io.Writer, r *audit.Report, at time.Time) error {
	p := verificationSheets{paper: newPaper(verificationTitle, at)}
	p.head(verificationTitle, r.Facts())
	if r.Snapshot != nil {
		p.facts = r.Facts()[:2]
	}
	p.y += rowHeight
	p.banner(verdictWords[r.Conclusion()])
	if r.Finding != nil {
		p.paragraph(left+padding, plainStyle, strings.TrimSpace(r.Finding.Meaning+" "+r.Finding.Advice))
	}
	if r.Snapshot != nil {
		p.list("What was proved", r.Snapshot.Proved)
		p.list("What is not covered", sentences(r.ShownGaps()))
		p.ledgers(r)
	}
	p.checks(r.ShownChecks())
	p.numberPages()
	if err := p.pdf.Output(out); err != nil {
		return fmt.Errorf("write the PDF: %w", err)
	}
	return nil
}

// sentences gives each text a capital letter and a full stop. The texts begin with a Latin letter.
func sentences(texts []string) (all []string) {
	for _, text := range texts {
		all = append(all, strings.ToUpper(text[:1])+text[1:]+".")
	}
	return all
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

func (p verificationSheets) ledgers(r *audit.Report) {
	if len(r.Snapshot.Ledgers) == 0 {
		return
	}
	p.section("Ledgers and their totals")
	p.paragraph(left+padding, plainStyle, r.TotalsNote())
	for i := range r.Snapshot.Ledgers {
		l := &r.Snapshot.Ledgers[i]
		p.y += 2 * padding
		p.need(4 * sumHeight)
		p.paragraph(left+padding, strongStyle, l.Heading())
		p.y += padding
		p.band()
		p.totals(audit.TotalsHeader)
		for _, row := range l.Rows() {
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

func (p verificationSheets) checks(checks []audit.ShownCheck) {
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
