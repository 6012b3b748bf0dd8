package books

import (
	"bufio"
	"fmt"

	"coffer/fsm/ledger"
)

// The limits of a statement as PDF, which is made in memory.
const (
	MaxPDFLines = 10_000
	MaxPDFPages = 1000
)

const shorterPeriod = "ask for a shorter period, or for csv"

// statementPDF writes nothing unless the whole statement fits. The same statement of a past period gives the same bytes.
func statementPDF(out *bufio.Writer, s *Statement) error {
	var lines []Line
	largest := max(s.Debits, s.Credits, magnitude(s.Opening), magnitude(s.Closing))
	for l, err := range s.Lines {
		if err != nil {
			return err
		}
		if len(lines) == MaxPDFLines {
			return unsuitable("pdf holds at most %d lines: %s", MaxPDFLines, shorterPeriod)
		}
		lines, largest = append(lines, l), max(largest, magnitude(l.Balance))
	}
	p := newSheets(s, largest)
	p.newPage()
	p.sumRow(dayOrNothing(s.openingDay()), "Opening balance", "", "", s.Decimal(s.Opening))
	for _, l := range lines {
		if p.line(l); p.pdf.PageCount() > MaxPDFPages {
			break
		}
	}
	if len(lines) == 0 {
		p.remark("There are no transactions in this period.")
	}
	p.need(2 * sumHeight)
	p.sumRow("", "Totals", s.Decimal(s.Debits), s.Decimal(s.Credits), "")
	p.sumRow(s.closingDay().String(), s.closingLabel(), "", "", s.Decimal(s.Closing))
	if p.pdf.PageCount() > MaxPDFPages {
		return unsuitable("pdf holds at most %d pages: %s", MaxPDFPages, shorterPeriod)
	}
	p.numberPages()
	if err := p.pdf.Output(out); err != nil {
		return fmt.Errorf("write the PDF: %w", err)
	}
	return nil
}

func magnitude(amount ledger.Amount) ledger.Amount { return max(amount, -amount) }

func dayOrNothing(day ledger.Day) string {
	if day == 0 {
		return ""
	}
	return day.String()
}

// line prints a transaction. Its texts go on to the next page only if they are longer than a third of one.
func (p *sheets) line(l Line) {
	s, width := p.statement, p.textWidth()
	description := p.text.Wrap(OneLine(l.Description), plainStyle, width)
	rows := description
	if l.Reference != "" {
		rows = append(rows, p.text.Wrap("Reference: "+OneLine(l.Reference), smallStyle, width)...)
	}
	rows = append(rows, p.text.Wrap(l.ID, smallStyle, width)...)
	p.need(min(float64(max(len(rows), 1))*rowHeight+2*padding, pageHeight/3))
	debit, credit := "", s.Decimal(magnitude(l.Amount))
	if (&ledger.Account{Kind: s.Kind}).Signed(l.Amount) < 0 {
		debit, credit = credit, debit
	}
	p.y += padding
	p.cells(plainStyle, l.Day.String(), "", debit, credit, s.Decimal(l.Balance))
	p.balance = l.Balance
	for i, row := range rows {
		if p.need(rowHeight); i >= len(description) {
			p.ink(grey)
		}
		p.text.Draw(textLeft, p.y+ascent, row)
		p.ink(black)
		p.y += rowHeight
	}
	p.y += padding
	p.pdf.Line(left, p.y, right, p.y)
}
