package statement

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// maxShown is how many unknown statuses of one column a caveat names.
const maxShown = 5

// adverseWords speak against a booking, although they do not tell a pending row from a failed one.
var adverseWords = strings.Fields("not nicht niet non pas не fail failure error fehler erreur ошибка " +
	"unsuccessful incomplete unbooked unpaid unsettled refused aborted void rjct storniert")

// assumptions are what the reader has taken for granted in a file, where it could have refused it.
type assumptions struct {
	statuses  map[int]*seenStatuses // by the position of their column
	misshapen []int                 // the lines of pending rows that have too many or too few cells
	single    []int                 // the indexes of entries whose parts did not add up at first
}

// seenStatuses are what one column has held so far.
type seenStatuses struct {
	unknown  []statusCell // the first cell with each word that was taken for booked, up to maxShown and one more
	farthest rowStatus    // from booked, among the rows that are left out
}

func (c *csvEntries) seenIn(column int) *seenStatuses {
	if c.assumed.statuses == nil {
		c.assumed.statuses = map[int]*seenStatuses{}
	}
	if c.assumed.statuses[column] == nil {
		c.assumed.statuses[column] = new(seenStatuses)
	}
	return c.assumed.statuses[column]
}

func (s *seenStatuses) assume(cell statusCell) {
	isSame := func(seen statusCell) bool { return headerKey(seen.word) == headerKey(cell.word) }
	if len(s.unknown) <= maxShown && !slices.ContainsFunc(s.unknown, isSame) {
		s.unknown = append(s.unknown, cell)
	}
}

// mayAssumeBooked reports whether a row may count although its status in a column is unknown.
// At the end of the file, checkAssumedStatuses may still refuse it for the rest of that column.
func (c *csvEntries) mayAssumeBooked(row csvRow, column int) bool {
	if slices.Contains(c.statuses.address, column) {
		return true
	}
	return c.layout.legacy && !c.layout.explainsStatuses() && !speaksAgainstBooking(row.at(column))
}

// speaksAgainstBooking reports whether a status such as "Payment failed" or "On hold (review)" has
// a word, or a pair of words, that is not said of a booked row.
func speaksAgainstBooking(cell string) bool {
	text := strings.ToLower(norm.NFKC.String(cell))
	previous := ""
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return !unicode.IsLetter(r) }) {
		status := max(statusWords[word], statusWords[previous+word])
		if status >= statusPending || slices.Contains(adverseWords, word) {
			return true
		}
		previous = word
	}
	return false
}

// noteUnbooked remembers which columns have said that a row is not booked.
func (c *csvEntries) noteUnbooked(row csvRow) {
	for _, at := range c.statuses.read {
		seen := c.seenIn(at)
		seen.farthest = max(seen.farthest, c.statusAt(row, at))
	}
}

// checkAssumedStatuses refuses an unknown status in a column that has proved to tell unbooked rows.
// A legacy layout takes empty cells beside pending ones, because some banks mark only those rows.
func (c *csvEntries) checkAssumedStatuses() error {
	for _, at := range c.statuses.read {
		seen := c.seenIn(at)
		mayBeEmpty := c.layout.legacy && seen.farthest == statusPending
		for _, cell := range seen.unknown {
			isExcused := mayBeEmpty && cell.word == emptyStatus
			if seen.farthest >= statusPending && !isExcused {
				return c.unknownStatus(cell)
			}
		}
	}
	return nil
}

// checkSkippedWidth is checkWidth for a row that is left out. A legacy layout takes a pending row of
// any width, unless a cell that may have slipped says that it is booked.
func (c *csvEntries) checkSkippedWidth(row csvRow, status rowStatus) error {
	err := c.checkWidth(row)
	if err == nil || !c.layout.legacy || status != statusPending {
		return err
	}
	saysBooked := func(cell string) bool { return c.layout.statusOf(cell) == statusBooked }
	if slices.ContainsFunc(row.cells, saysBooked) {
		return err
	}
	c.assumed.misshapen = append(c.assumed.misshapen, row.line)
	return nil
}

// caveats tell the operator what a legacy layout has assumed.
func (c *csvEntries) caveats() (notes []string) {
	for _, at := range c.statuses.read {
		seen := c.seenIn(at)
		if len(seen.unknown) > 0 && !slices.Contains(c.statuses.address, at) {
			notes = append(notes, seen.caveat())
		}
	}
	if lines := c.assumed.misshapen; len(lines) > 0 {
		notes = append(notes, fmt.Sprintf("Rows with too many or too few cells are treated as pending, and left out: "+
			"%d, the first on line %d. Check that they are pending, and that the file is complete.", len(lines), lines[0]))
	}
	isBatch := func(i int) bool { return c.statement.Entries[i].Batch }
	single := slices.DeleteFunc(slices.Clone(c.assumed.single), isBatch)
	if len(single) > 0 {
		notes = append(notes, fmt.Sprintf("Entries are treated as one payment each, because the figures in the rows below them do not add up to the entry's amount: "+
			"%d, the first on line %d. If those figures are never payments, add their column to --columns as text.", len(single), c.statement.Entries[single[0]].Line))
	}
	return notes
}

// caveat names the unknown statuses. It offers status=none only for a column that has left no row out.
func (s *seenStatuses) caveat() string {
	var words, pairs []string
	for _, cell := range s.unknown[:min(len(s.unknown), maxShown)] {
		words = append(words, fmt.Sprintf("%q", cell.word))
		pairs = append(pairs, "booked="+columnsValue(cell.word))
	}
	if len(s.unknown) > maxShown {
		words = append(words, "and more")
	}
	remedy := "To confirm that, add " + strings.Join(pairs, ",") + " to --columns"
	if s.farthest < statusPending {
		remedy += ", or status=none if no column holds a status"
	}
	return fmt.Sprintf("Rows are treated as booked although their status in column %d is not known: %s. %s.",
		s.unknown[0].column+1, strings.Join(words, ", "), remedy)
}

// columnsValue writes a word as --columns takes it.
func columnsValue(word string) string {
	if !strings.ContainsAny(word, `,"`) {
		return word
	}
	return `"` + strings.ReplaceAll(word, `"`, `""`) + `"`
}
