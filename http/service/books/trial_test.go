package books

import (
	"fmt"
	"iter"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/ledger"
)

// sortedRows is a Source that has only rows.
type sortedRows struct {
	Source
	rows []Row
}

func (s sortedRows) Rows(_ Scope, first string) iter.Seq2[Row, error] {
	return func(yield func(Row, error) bool) {
		for _, row := range s.rows {
			if row.Name >= first && !yield(row, nil) {
				return
			}
		}
	}
}

func TestMoreGroupsThanOnePassKeepsAreAllAddedUp(t *testing.T) {
	const groups = 2*maxGroups + 7
	var source sortedRows
	for i := range groups {
		for _, rest := range []string{"", ":x"} { // Between c1 and c1:x stand all of c10 to c19999.
			source.rows = append(source.rows, Row{Account: Account{Name: fmt.Sprint("c", i, rest), Kind: ledger.Asset}, Debits: ledger.Amount(i)})
		}
	}
	slices.SortFunc(source.rows, func(x, y Row) int { return strings.Compare(x.Name, y.Name) })
	count, last := 0, ""
	for row, err := range TrialBalance(source, Scope{}, 1, "") {
		if err != nil || row.Name <= last || row.Name != fmt.Sprint("c", int64(row.Debits/2)) {
			t.Fatalf("after %s comes %+v, %v", last, row, err)
		}
		count, last = count+1, row.Name
	}
	if count != groups {
		t.Errorf("there are %d groups, want %d", count, groups)
	}
}
