package books

import (
	"bufio"
	"cmp"
	"fmt"
	"strings"
	"unicode"

	"coffer/store/visible"
)

// OneLine makes a customer's text one line of a file or a page, which reverses no neighbour. Text for a terminal passes visible.Text.
func OneLine(text string) string {
	return strings.Join(strings.FieldsFunc(text, func(r rune) bool {
		return unicode.IsSpace(r) || unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r)
	}), " ")
}

// tableRows is how many rows are aligned together. A longer table gets wider where it must.
const tableRows = 10_000

// table aligns cells for a terminal, and passes each through visible.Text.
type table struct {
	out    *bufio.Writer
	sides  string // of each column: l or r
	widths []int
	rows   [][]string
}

func (t *table) add(cells ...string) error {
	t.widths = append(t.widths, make([]int, len(t.sides)-len(t.widths))...)
	for i, cell := range cells {
		cells[i] = visible.Text(cell)
		t.widths[i] = max(t.widths[i], visible.Width(cells[i]))
	}
	if t.rows = append(t.rows, cells); len(t.rows) < tableRows {
		return nil
	}
	return t.flush()
}

func (t *table) flush() (err error) {
	for _, cells := range t.rows {
		var line strings.Builder
		for i, cell := range cells {
			padding := strings.Repeat(" ", t.widths[i]-visible.Width(cell))
			if t.sides[i] == 'l' {
				line.WriteString(cell + padding + "  ")
			} else {
				line.WriteString(padding + cell + "  ")
			}
		}
		_, err = fmt.Fprintln(t.out, strings.TrimRight(line.String(), " "))
	}
	t.rows = t.rows[:0]
	return err
}

func trialTable(out *bufio.Writer, books Source, r Request) error {
	t, totals := table{out: out, sides: "lllrrrr"}, Totals{}
	err := t.add("ACCOUNT", "TYPE", "CURRENCY", "OPENING", "DEBITS", "CREDITS", "CLOSING")
	for row, unread := range TrialBalance(books, r.Scope, r.Depth, "") {
		if err = cmp.Or(err, unread, totals.Add(row), t.add(row.cells()...)); err != nil {
			return err
		}
	}
	for _, total := range totals {
		a := Account{Decimals: total.Decimals}
		err = cmp.Or(err, t.add("Total", "", total.Currency, "", a.Decimal(total.Debits), a.Decimal(total.Credits)))
	}
	return cmp.Or(err, t.flush())
}

func statementTable(out *bufio.Writer, s *Statement) error {
	_, err := visible.Fprintf(out, "%s of %s, in %s\n\n", s.Name, s.Ledger, s.Currency)
	t, from := table{out: out, sides: "lrrll"}, dayOrNothing(s.openingDay())
	err = cmp.Or(err, t.add("DATE", "AMOUNT", "BALANCE", "REFERENCE", "DESCRIPTION"), t.add(from, "", s.Decimal(s.Opening), "", "Opening balance"))
	for l, unread := range s.Lines {
		if err = cmp.Or(err, unread, t.add(l.Day.String(), s.Decimal(l.Amount), s.Decimal(l.Balance), l.Reference, l.Description)); err != nil {
			return err
		}
	}
	return cmp.Or(err, t.add(s.closingDay().String(), "", s.Decimal(s.Closing), "", s.closingLabel()), t.flush())
}
