package rules

import (
	"fmt"

	"coffer/ledgerchain"
)

// checkBankLines wants each statement line of an entry to stand for an earlier entry.
func checkBankLines(e *Entry) *Fault {
	lines, isWellFormed := ledgerchain.ParseBankLines(e.private)
	if !isWellFormed {
		return broken("malformed_entry", "a list of statement lines", "something else")
	}
	for _, l := range lines {
		if l.Index >= e.Index {
			return broken("malformed_entry", "statement lines of earlier entries", fmt.Sprint("one of entry ", l.Index))
		}
	}
	return nil
}
