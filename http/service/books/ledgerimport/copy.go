package ledgerimport

import (
	"fmt"
	"maps"
	"strings"

	"coffer/http/service/bank/statement"
)

// statusColumn is account_status, as the names of columns are compared.
const statusColumn = "accountstatus"

// declaresAccount tells a row of a copy that has an account's status, and nothing of a transaction.
func declaresAccount(row statement.SheetRow) bool {
	booking := row.Cell("transaction") + row.Cell("reference") + row.Cell("debit") + row.Cell("credit")
	return row.Cell(statusColumn) != "" && booking == ""
}

// status reads that of an account. A closed one is opened as frozen, because its history has yet to be booked.
func (r *reader) status(line, at int, text string) error {
	switch strings.ToLower(text) {
	case "", "open":
	case "frozen":
		r.Accounts[at].Frozen = true
	case "closed":
		r.Accounts[at].Frozen = true
		r.origin.closed++
	default:
		return faultAt(line, "the status %.30q must be open, frozen or closed", text)
	}
	return nil
}

// linkReversals finds the original of each reversal, in transactions that stand as they will be booked. It
// checks all that the ledger will, because a dry run does not see the originals in the steps before.
func (r *reader) linkReversals() {
	earlier := make(map[string]*Transaction, len(r.Transactions))
	reversedIn := map[string]int{} // lines, by the id of the original
	for i := range r.Transactions {
		t := &r.Transactions[i]
		if t.Reverses != nil {
			id := t.Reverses.ID
			original := earlier[id]
			switch {
			case original == nil:
				r.refuse(t.line, "the transaction %.60q that this one reverses must come earlier in the file, or have an earlier date", id)
			case reversedIn[id] != 0:
				r.refuse(t.line, "the transaction of line %d is reversed in line %d already, and can be reversed only once", original.line, reversedIn[id])
			case !maps.Equal(original.nets(), t.original().nets()):
				r.refuse(t.line, "a reversal must have the amounts of line %d, with debits and credits swapped", original.line)
			default:
				t.Reverses = &Original{Reference: original.Reference, ID: id, Day: original.Day}
				reversedIn[id] = t.line
			}
		}
		earlier[t.ID] = t
	}
}

// original is what a reversal says of the transaction that it reverses.
func (t *Transaction) original() *Transaction {
	original := &Transaction{Reference: t.Reverses.Reference, ID: t.Reverses.ID, Day: t.Reverses.Day}
	for _, p := range t.Postings {
		original.Postings = append(original.Postings, Posting{Debit: p.Credit, Credit: p.Debit, Amount: p.Amount})
	}
	return original
}

func (o origin) copyWarnings() []string {
	all := []string{"this export of a ledger (format copy) has no metadata and no holds: money that was on hold in the old ledger is available in this one"}
	if o.closed > 0 {
		all = append(all, fmt.Sprintf("the file has %d closed accounts, which an import opens as frozen: close them again", o.closed))
	}
	return all
}
