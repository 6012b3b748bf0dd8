package statement

import (
	"errors"
	"io"
	"maps"
	"slices"
	"strings"
	"unicode"
)

// csvSeparators are tried in this order: the comma is last, because it is the likeliest in a cell.
const csvSeparators = "\t;|,"

// csvRow is a row of CSV. Its cells are without quotes and padding.
type csvRow struct {
	line  int
	cells []string
	texts []string // the cells without their quotes, and otherwise as they are written
	ended bool     // a line break follows it
	open  bool     // neither a line break nor a quote shows that its last cell is whole
}

// at is empty if the row lacks the column.
func (r csvRow) at(column int) string {
	if column < len(r.cells) {
		return r.cells[column]
	}
	return ""
}

func (r csvRow) filled() (count int) {
	for _, cell := range r.cells {
		if cell != "" {
			count++
		}
	}
	return count
}

// splitRow reads the row that begins on a line, and calls more while a quote is open. Unlike
// encoding/csv it takes padding around quotes and quotes inside a cell, and it stops at MaxRow.
func splitRow(line textLine, separator byte, more func() (textLine, error)) (csvRow, error) {
	row := csvRow{line: line.number}
	padding := strings.ReplaceAll(" \t\u00a0", string(separator), "")
	rest, size := line.text, len(line.text)
	for {
		var quoted strings.Builder
		inside, isQuoted := strings.CutPrefix(strings.TrimLeft(rest, padding), `"`)
		for isQuoted {
			text, after, found := strings.Cut(inside, `"`)
			quoted.WriteString(text)
			if found && !strings.HasPrefix(after, `"`) {
				rest = after
				break
			}
			if found {
				quoted.WriteByte('"')
				inside = after[1:]
				continue
			}
			var err error
			line, err = more()
			if errors.Is(err, io.EOF) {
				return row, refuse(row.line, "a quote is never closed, so the file seems to be incomplete: get the file again, or add the closing quote")
			} else if err != nil {
				return row, err
			}
			size += len(line.text) + 1
			if size > MaxRow {
				return row, rowTooLong(row.line)
			}
			quoted.WriteByte('\n')
			inside = line.text
		}
		text, after, found := strings.Cut(rest, string(separator))
		// Two stray quotes would otherwise make one cell of all the rows between them.
		if strings.TrimSpace(text) != "" && strings.Contains(quoted.String(), "\n") {
			return row, refuse(row.line, "a quote is not closed at the end of its cell: add the closing quote, or double a quote that is part of the text")
		}
		text = quoted.String() + text
		row.cells = append(row.cells, bareCell(text))
		row.texts = append(row.texts, text)
		rest = after
		if !found {
			row.ended = line.ended
			row.open = !line.ended && !isQuoted
			return row, nil
		}
	}
}

// splitLine is splitRow for a line on its own. It has no cells if a quote stays open.
func splitLine(line textLine, separator byte) csvRow {
	row, err := splitRow(line, separator, func() (textLine, error) { return textLine{}, io.EOF })
	if err != nil {
		row.cells = nil
	}
	return row
}

// bareCell removes padding, and what makes a spreadsheet keep a cell as text.
func bareCell(cell string) string {
	cell = strings.TrimFunc(cell, func(r rune) bool { return unicode.IsSpace(r) || unicode.Is(unicode.Cf, r) })
	if len(cell) >= 3 && strings.HasPrefix(cell, `="`) && strings.HasSuffix(cell, `"`) {
		return strings.TrimSpace(cell[2 : len(cell)-1])
	}
	return strings.TrimSpace(strings.TrimPrefix(cell, "'"))
}

// headerKey is the name of a column as it is compared.
func headerKey(name string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) || r == '_' || r == '-' {
			return -1
		}
		return unicode.ToLower(r)
	}, name)
}

// csvTable is the part of a CSV file that has rows of data.
type csvTable struct {
	separator byte
	first     csvRow // the header, or the first row of a table without one
	headed    bool
	columns   map[columnKey][]int // positions from 0; only text has several
	trusted   func(csvRow) bool   // tells a row that has no stray quotes; it may be nil
}

// positions returns the columns of the header that have a name.
func (t *csvTable) positions(name string) (found []int) {
	key := headerKey(name)
	for i, cell := range t.first.cells {
		if headerKey(cell) == key {
			found = append(found, i)
		}
	}
	return found
}

func (t *csvTable) has(key columnKey) bool { return len(t.columns[key]) > 0 }

// isNamed reports whether a column is known to hold something.
func (t *csvTable) isNamed(column int) bool {
	for _, positions := range t.columns {
		if slices.Contains(positions, column) {
			return true
		}
	}
	return false
}

// cell is empty if the table or the row lacks the column.
func (t *csvTable) cell(row csvRow, key columnKey) string {
	if at := t.columns[key]; len(at) > 0 && at[0] < len(row.cells) {
		return row.cells[at[0]]
	}
	return ""
}

// mayBeCut reports whether the file ends in this column of the row, with no sign that it is whole.
func (t *csvTable) mayBeCut(row csvRow, key columnKey) bool {
	return row.open && slices.Contains(t.columns[key], len(row.cells)-1)
}

func cutRow(line int, key columnKey) error {
	return refuse(line, "the file ends in the column of the %s without a line break, so it may be incomplete: if it is complete, add a line break at its end", key)
}

// each visits the rows of data. It leaves out empty rows and repetitions of the header.
func (t *csvTable) each(lines *textLines, visit func(csvRow) error) error {
	for _, key := range slices.Sorted(maps.Keys(t.columns)) {
		if at := t.columns[key]; len(at) > 1 && key != keyText {
			return refuse(t.first.line, "columns %d and %d have the same name, and only one can be the %s: "+
				"rename one, or for a bank's own CSV give the column's number in --columns, such as #3", at[0]+1, at[1]+1, key)
		}
	}
	for {
		line, err := lines.next()
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		if line.number < t.first.line {
			continue
		}
		row, err := splitRow(line, t.separator, lines.next)
		if err != nil {
			return err
		}
		if row.filled() == 0 || t.headed && slices.Equal(row.cells, t.first.cells) {
			continue
		}
		trusted := t.trusted != nil && t.trusted(row)
		if !trusted && slices.ContainsFunc(row.cells, t.holdsRow) {
			return refuse(row.line, "a quoted cell holds what looks like further rows: double each quote that is part of a text")
		}
		if err := visit(row); err != nil {
			return err
		}
	}
}

// holdsRow reports whether two stray quotes may have made one cell of several rows.
func (t *csvTable) holdsRow(cell string) bool {
	_, below, _ := strings.Cut(cell, "\n")
	for line := range strings.Lines(below) {
		if strings.Count(line, string(t.separator)) >= t.first.filled()-1 && figures.MatchString(line) {
			return true
		}
	}
	return false
}

func (t *csvTable) tooWide(row csvRow) error {
	width := len(t.first.cells)
	return refuse(row.line, "the row has %d cells, but line %d has %d: a cell that holds the separator %q needs quotes", len(row.cells), t.first.line, width, t.separator)
}

// checkWidth refuses a row whose cells may have slipped into other columns, or that is cut.
func (t *csvTable) checkWidth(row csvRow) error {
	width := len(t.first.cells)
	if len(row.cells) > width && (csvRow{cells: row.cells[width:]}).filled() > 0 {
		return t.tooWide(row)
	}
	for t.headed && width > 0 && t.first.cells[width-1] == "" {
		width--
	}
	if !row.ended && len(row.cells) < width {
		return refuse(row.line, "the last row has %d of %d cells and no line break, so the file seems to be incomplete: get the file again", len(row.cells), width)
	}
	return nil
}
