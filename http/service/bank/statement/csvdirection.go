package statement

import (
	"maps"
	"slices"
	"strings"
)

// The words in a column of directions, in upper case.
var (
	debitWords  = strings.Fields("- D DR DB DBIT DEBIT DÉBIT DEBET DEBITO DÉBITO S SOLL AF OUT CARGO Д ДТ ДЕБЕТ РАСХОД")
	creditWords = strings.Fields("+ C CR CRDT CREDIT CRÉDIT KREDIT K CREDITO CRÉDITO H HABEN BIJ IN ABONO К КТ КРЕДИТ ПРИХОД")
)

// directionSigns is what the cells of a column have been so far.
type directionSigns struct{ debit, credit, empty, other bool }

func (s *directionSigns) see(cell string) {
	switch word := strings.ToUpper(strings.TrimSuffix(cell, ".")); {
	case word == "":
		s.empty = true
	case slices.Contains(debitWords, word):
		s.debit = true
	case slices.Contains(creditWords, word):
		s.credit = true
	default:
		s.other = true
	}
}

// isDebit takes an empty direction for a debit, because statements of cards mark only credits.
// Whether this one does is for checkDirections to say.
func (c *csvEntries) isDebit(row csvRow, key columnKey, a amountCell) (bool, error) {
	debit := key == keyDebit
	switch word := c.cell(row, keyDirection); {
	case c.has(keyDirection) && word == "" && c.mayBeCut(row, keyDirection):
		return false, cutRow(row.line, keyDirection)
	case c.has(keyDirection):
		var signs directionSigns
		signs.see(word)
		if c.directions.see(word); signs.other || c.directions.empty && c.directions.debit {
			return false, refuse(row.line, "the direction must be such as D or C, DR or CR, S or H, Af or Bij, Debit or Credit. "+
				"It may be empty only if the file marks credits alone: correct the cell, or check direction= in --columns")
		}
		debit = !signs.credit
	case key == keyAmount:
		c.noteDirections(row, a)
		return a.negative, nil
	}
	if a.negative && !debit {
		return false, refuse(row.line, "the amount%s is a credit with a minus: if money has left the account, write it as a debit", shownFigure(c.cell(row, key)))
	}
	return debit, nil
}

// noteDirections collects the signs that amounts without a minus may be debits.
func (c *csvEntries) noteDirections(row csvRow, a amountCell) {
	c.directions.debit = c.directions.debit || a.negative
	c.directions.credit = c.directions.credit || a.markedCredit
	c.directions.empty = c.directions.empty || !a.negative && !a.markedCredit
	if c.unnamed == nil {
		c.unnamed = make([]directionSigns, len(c.first.cells))
		for _, at := range slices.Concat(slices.Collect(maps.Values(c.columns))...) {
			c.unnamed[at].other = true
		}
	}
	for at, cell := range row.cells[:min(len(row.cells), len(c.unnamed))] {
		if !c.unnamed[at].other && !c.directions.debit {
			c.unnamed[at].see(strings.Trim(cell, "-")) // a dash also fills an empty cell
		}
	}
}

// checkDirections refuses a bank's export whose debits would be taken for credits, or the reverse.
func (c *csvEntries) checkDirections() error {
	switch d := c.directions; {
	case c.layout.own || d.debit:
		return nil
	case c.has(keyDirection) && d.empty && !d.credit:
		return refuse(c.first.line, "the column of the direction is empty in every row, so debits cannot be told from credits: check direction= in --columns")
	case !c.has(keyDirection) && d.empty && d.credit:
		return refuse(c.first.line, "some amounts are marked CR and none as a debit, so an unmarked amount may be a debit or a credit: give the debits a minus")
	}
	for at, s := range c.unnamed {
		marksDirection := s.debit || s.credit && s.empty
		if !s.other && marksDirection {
			return refuse(c.first.line, "no amount has a minus, and column %d seems to tell debits from credits: add direction=#%[1]d to --columns, or text=#%[1]d if it does not", at+1)
		}
	}
	return nil
}
