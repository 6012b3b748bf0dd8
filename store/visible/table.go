package visible

import (
	"bufio"
	"io"
	"strings"
	"unicode"

	"golang.org/x/text/width"
)

// columnGap is the least number of spaces between two columns.
const columnGap = 2

// Table aligns columns for a terminal. As with text/tabwriter, a tab ends a cell, and a column is as
// wide as its cells in adjacent lines. What follows the last tab of a line widens no column.
type Table struct {
	out  io.Writer
	text strings.Builder
}

// NewTable returns a table that writes nothing before Flush.
func NewTable(out io.Writer) *Table { return &Table{out: out} }

// Printf adds text. Only the tabs and line feeds of the format end cells and lines.
func (t *Table) Printf(format string, values ...any) { t.text.WriteString(Sprintf(format, values...)) }

// Row adds a line of cells.
func (t *Table) Row(cells ...string) {
	for i, cell := range cells {
		if i > 0 {
			t.text.WriteByte('\t')
		}
		t.text.WriteString(Text(cell))
	}
	t.text.WriteByte('\n')
}

// Flush writes the table, and empties it.
func (t *Table) Flush() error {
	var rows [][]string
	columns := 0
	for line := range strings.Lines(t.text.String()) {
		cells := strings.Split(line, "\t")
		rows = append(rows, cells)
		columns = max(columns, len(cells)-1)
	}
	t.text.Reset()
	for column := range columns {
		pad(rows, column)
	}
	out := bufio.NewWriter(t.out)
	for _, cells := range rows {
		_, _ = out.WriteString(strings.Join(cells, "")) // Flush reports a failure.
	}
	return out.Flush()
}

// pad gives the cells of a column the same width, in each run of rows that go on after it.
func pad(rows [][]string, column int) {
	for len(rows) > 0 {
		end, widest := 0, 0
		for ; end < len(rows) && column < len(rows[end])-1; end++ {
			widest = max(widest, Width(rows[end][column]))
		}
		for _, cells := range rows[:end] {
			cells[column] += strings.Repeat(" ", widest+columnGap-Width(cells[column]))
		}
		rows = rows[max(end, 1):]
	}
}

// Width returns how many columns of a terminal a result of Text takes: two for an East Asian
// character or an emoji, and none for an accent. Terminals disagree about joined emoji.
func Width(shown string) int {
	if isPlain(shown) {
		return len(shown)
	}
	columns := 0
	for _, r := range shown {
		kind := width.LookupRune(r).Kind()
		switch {
		case isMark(r) || unicode.Is(unicode.Cf, r):
		case kind == width.EastAsianWide || kind == width.EastAsianFullwidth:
			columns += 2
		default:
			columns++
		}
	}
	return columns
}
