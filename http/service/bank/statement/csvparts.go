package statement

import (
	"fmt"
	"strings"
)

// hasUnnamedAmount reports whether a row has an amount in a column without a name.
func (c *csvEntries) hasUnnamedAmount(row csvRow) bool {
	for at, cell := range row.cells {
		if !c.isNamed(at) && strings.ContainsAny(cell, ".,") && isAmount(cell) {
			return true
		}
	}
	return false
}

// caveatsOfSums tells the operator why entries count as sums, because the figures below one payment may also be its charges or rates.
func (c *csvEntries) caveatsOfSums() []string {
	var lines []int
	for i := range c.statement.Entries {
		if e := &c.statement.Entries[i]; e.Batch {
			lines = append(lines, e.Line)
		}
	}
	if len(lines) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("Entries are treated as sums of several payments, because several rows below them have figures of their own: "+
		"%d, the first on line %d. If those figures are never payments, add their column to --columns as text.", len(lines), lines[0])}
}
