package books

import (
	"bufio"
	"cmp"
	"fmt"

	"coffer/store"
)

// figureWidth is the room of an amount with its currency.
const figureWidth = 70.0

// financialPDF writes nothing unless the whole statement fits. It is dated at the end of its period,
// so the same figures give the same bytes.
func financialPDF(out *bufio.Writer, f Financial) error {
	var lines []FinancialLine
	for l, err := range f.Lines() {
		if err != nil {
			return err
		}
		if len(lines) == MaxPDFLines {
			return unsuitable("pdf holds at most %d lines: ask for a smaller depth, or for csv", MaxPDFLines)
		}
		lines = append(lines, l)
	}
	name := cmp.Or(f.Ledger, "all ledgers")
	end := store.Time(int64(f.To+1)*store.Day - store.Second).Std().UTC()
	p := financialSheets{newPaper(f.Title()+" of "+name+", "+f.Period(), end), f.Title(), [][2]string{{"Ledger", name}, {"Period", f.Period()}}}
	p.head(p.title, p.facts)
	for _, l := range lines {
		p.line(l)
	}
	p.numberPages()
	if err := p.pdf.Output(out); err != nil {
		return fmt.Errorf("write the PDF: %w", err)
	}
	return nil
}

// financialSheets are the pages of a financial statement while they are filled.
type financialSheets struct {
	*paper
	title string
	facts [][2]string
}

func (p financialSheets) line(l FinancialLine) {
	style := plainStyle
	if l.IsHeading || l.IsTotal {
		style = strongStyle
	}
	rows := p.text.Wrap(l.Name, style, right-left-figureWidth)
	height := float64(len(rows))*rowHeight + 2*padding
	if l.IsHeading {
		p.y += rowHeight
		height += 2 * sumHeight // It does not end a page.
	}
	if p.y+height > bottom {
		p.head(p.title, p.facts)
	}
	if l.IsTotal {
		p.band()
	}
	p.y += padding
	if !l.IsHeading {
		p.putBefore(right-padding, style, l.Decimal(l.Amount)+" "+l.Currency)
	}
	for _, row := range rows {
		p.text.Draw(left+padding, p.y+ascent, row)
		p.y += rowHeight
	}
	p.y += padding
	p.pdf.Line(left, p.y, right, p.y)
}
