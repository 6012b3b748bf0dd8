package statement

import (
	"strings"

	"coffer/fsm/money"
)

// partRows are the rows that continue an entry with an amount of their own.
type partRows struct {
	rows int
	sums map[int]readings // by the position of their column
}

// addPart adds up the amounts that a row has in columns without a name, and reports whether it has any.
func (c *csvEntries) addPart(row csvRow, currency string) (found bool) {
	for at, cell := range row.cells {
		if c.isNamed(at) || !strings.ContainsAny(cell, ".,") || !isAmount(cell) {
			continue
		}
		if c.parts.sums == nil {
			c.parts.sums = map[int]readings{}
		}
		amount, _ := splitAmount(cell)
		c.parts.sums[at] = c.parts.sums[at].plus(amount.units(money.Decimals(currency)))
		found = true
	}
	return found
}

// markBatch takes the last entry for the sum of several payments. A legacy layout asks that the parts
// add up to it, because the figures below one payment may be its charges or rates.
func (c *csvEntries) markBatch() {
	last := len(c.values) - 1
	if !c.layout.legacy || c.parts.addUpTo(c.values[last].amount) {
		c.statement.Entries[last].Batch = true
	} else if c.parts.rows == 2 {
		c.assumed.single = append(c.assumed.single, last)
	}
}

// addUpTo reports whether the amounts of some column are as much as a whole, whichever its sign is.
func (p partRows) addUpTo(whole readings) bool {
	for _, sum := range p.sums {
		for way := range sum {
			if sum[way] > inexact && (sum[way] == whole[way] || sum[way] == -whole[way]) {
				return true
			}
		}
	}
	return false
}

// plus adds two amounts in each way that both can be read.
func (r readings) plus(other readings) readings {
	for way := range r {
		if r[way] <= inexact || other[way] <= inexact {
			r[way] = unreadable
		} else {
			r[way] += other[way]
		}
	}
	return r
}
