package statement

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"slices"
	"strings"
)

// Sheet is a table of CSV that is no bank's, however a spreadsheet has saved it. A fault of the file is an *Error.
type Sheet struct {
	table *csvTable
	lines *textLines
}

// OpenSheet finds the header among the first lines: the first that has a name of each group in needs.
// Only the known columns can be read.
func OpenSheet(in io.Reader, known []string, needs ...[]string) (*Sheet, error) {
	buffered := bufio.NewReaderSize(in, MaxRow)
	packed := checkKind(buffered) != nil
	buffered, _ = withoutMark(buffered)
	if start, _ := buffered.Peek(16); packed || bytes.IndexByte(start, 0) >= 0 {
		return nil, refuse(1, "the file is not plain text: save it as CSV")
	}
	lines := &textLines{in: buffered}
	for _, line := range lines.head(headLines) {
		for _, separator := range []byte(csvSeparators) {
			t := &csvTable{separator: separator, first: splitLine(line, separator), headed: true, columns: map[columnKey][]int{}}
			for _, name := range known {
				t.columns[columnKey(name)] = t.positions(name)
				if len(t.columns[columnKey(name)]) > 1 {
					return nil, refuse(line.number, "two columns have the name %s: rename one", name)
				}
			}
			s := &Sheet{t, lines}
			if !slices.ContainsFunc(needs, func(names []string) bool { return !s.Has(names...) }) {
				return s, nil
			}
		}
	}
	if lines.err != nil && !errors.Is(lines.err, io.EOF) {
		return nil, lines.err
	}
	var wanted []string
	for _, names := range needs {
		wanted = append(wanted, strings.Join(names, " or "))
	}
	return nil, refuse(1, "none of the first %d lines is a header with the columns %s: add a header row with these names", headLines, strings.Join(wanted, ", and "))
}

// Line is that of the header.
func (s *Sheet) Line() int { return s.table.first.line }

// Has reports whether the header has one of these columns.
func (s *Sheet) Has(names ...string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return s.table.has(columnKey(name)) })
}

// Others returns the names in the header that are none of these.
func (s *Sheet) Others(names ...string) (others []string) {
	for _, cell := range s.table.first.cells {
		if cell != "" && !slices.Contains(names, headerKey(cell)) {
			others = append(others, cut(oneLine(cell), 60))
		}
	}
	return others
}

// SheetRow is a row of a Sheet. Its cell is empty in a column that the header lacks.
type SheetRow struct {
	table *csvTable
	row   csvRow
}

// Line is that on which the row begins.
func (r SheetRow) Line() int { return r.row.line }

// Cell returns a cell without quotes, padding and a leading apostrophe.
func (r SheetRow) Cell(column string) string { return r.table.cell(r.row, columnKey(column)) }

// Surplus returns an error if the row has more cells than the header. Each lets empty ones pass,
// but they may be why another cell makes no sense.
func (r SheetRow) Surplus() error {
	if len(r.row.cells) <= len(r.table.first.cells) {
		return nil
	}
	return r.table.tooWide(r.row)
}

// Verbatim returns a cell without its quotes, and otherwise as it is written.
func (r SheetRow) Verbatim(column string) string {
	return r.table.cell(csvRow{cells: r.row.texts}, columnKey(column))
}

// Bare is what Cell makes of a text that Verbatim returns.
func Bare(text string) string { return bareCell(text) }

// Trust exempts the rows that a program is known to have quoted from the search for stray quotes,
// which refuses a cell with lines that look like further rows.
func (s *Sheet) Trust(wellQuoted func(SheetRow) bool) {
	s.table.trusted = func(row csvRow) bool { return wellQuoted(SheetRow{s.table, row}) }
}

// Each visits the rows that are not empty.
func (s *Sheet) Each(visit func(SheetRow) error) error {
	return s.table.each(s.lines, func(row csvRow) error {
		if err := s.table.checkWidth(row); err != nil {
			return err
		}
		return visit(SheetRow{s.table, row})
	})
}

// Rounded tells a number that a spreadsheet has cut to a few digits, such as 1.23E+11.
func Rounded(text string) bool { return roundedNumber.MatchString(strings.TrimPrefix(text, "-")) }

// Cell is a date or an amount in each way that its column may be written.
type Cell readings

// In returns the value in the way that Notation.Way has found: a date as yyyymmdd, an amount in
// minor units. It is false for an amount that is too large, or has too many decimals.
func (c Cell) In(way int) (value int64, exact bool) { return c[way], c[way] > inexact }

// Notation finds out how all dates or all amounts of a sheet are written.
type Notation struct {
	seen           *notation
	stated, advice string
}

// Dates is the notation of dates. Stated is DMY, MDY, YMD or empty, and advice says how to state it.
func Dates(stated, advice string) *Notation {
	return &Notation{newNotation(dateOrders, stated), stated, advice}
}

// Amounts is the notation of amounts. Stated is point, comma or empty, and advice says how to state it.
func Amounts(stated, advice string) *Notation {
	return &Notation{newNotation(decimalMarks, stated), stated, advice}
}

// Date reads a cell with a date.
func (n *Notation) Date(line int, text string) (Cell, error) {
	r := dateReadings(text, n.stated)
	if r == noReadings {
		return Cell{}, refuse(line, "the date%s must be a date such as 2026-11-30", shownFigure(text))
	}
	return n.see(line, keyDate, text, r)
}

// Amount reads a cell with an amount. One that is empty or a dash is zero.
func (n *Notation) Amount(line int, column, text, currency string, decimals int) (Cell, error) {
	if strings.Trim(text, "-–—") == "" {
		return Cell{}, nil
	}
	a, ok := splitAmount(text)
	r := a.units(decimals)
	signedByWord := a.markedCredit || a.negative && !strings.ContainsAny(text, "-−–(")
	switch {
	case Rounded(text):
		return Cell{}, refuse(line, "the %s %.30s has an exponent, so a spreadsheet may have rounded it: format that column as numbers, and save again", column, text)
	case !ok || r == noReadings || signedByWord:
		return Cell{}, refuse(line, "the %s%s must be a number such as 1250.50 or 1.250,50, with no more decimals than %s has", column, shownFigure(text), currency)
	case !a.fits(currency):
		return Cell{}, refuse(line, "the %s %q is not in %s: correct the amount or the currency of the row", column, text, currency)
	default:
		return n.see(line, columnKey(column), text, r)
	}
}

// see leaves no trace of a cell that it refuses, so that the cells after it are judged fairly.
func (n *Notation) see(line int, key columnKey, text string, r readings) (Cell, error) {
	before := *n.seen
	err := n.seen.see(line, key, text, r)
	if err != nil {
		*n.seen = before
		if n.stated != "" {
			err = refuse(line, "the %s %q is not written in the format that you have stated, %s: correct the cell or that option", key, text, n.stated)
		}
	}
	return Cell(r), err
}

// Way returns how to read all cells. It refuses a sheet that leaves one of them ambiguous.
func (n *Notation) Way() (int, error) {
	way, d := n.seen.way()
	if d != nil {
		return 0, refuse(d.line, "%q can be read in two ways, and no other row decides: %s", d.text, n.advice)
	}
	return way, nil
}

// EachLine visits the lines of a text in UTF-8, whatever encoding and line breaks it was saved with. A fault of the file is an *Error.
func EachLine(in io.Reader, visit func(number int, text string) error) error {
	buffered, _ := withoutMark(bufio.NewReaderSize(in, MaxRow))
	lines := &textLines{in: buffered}
	for {
		line, err := lines.next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err == nil {
			err = visit(line.number, line.text)
		}
		if err != nil {
			return err
		}
	}
}
