package ledgerimport

import (
	"fmt"
	"maps"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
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

// givenBack is how much of a transaction the reversal or the refunds so far have given back.
type givenBack struct {
	line  int             // of the latest of them
	total ledger.Amount   // of their postings
	left  []ledger.Amount // of each posting of the original
}

// linkReversals finds the original of each reversal and refund, in transactions that stand as they will be booked. It
// checks all that the ledger will, because a dry run does not see the originals in the steps before.
func (r *reader) linkReversals() {
	earlier := make(map[string]*Transaction, len(r.Transactions))
	given := map[string]*givenBack{} // by the id of the original
	for i := range r.Transactions {
		t := &r.Transactions[i]
		if t.Reverses != nil {
			id := t.Reverses.ID
			if given[id] == nil {
				given[id] = &givenBack{}
			}
			r.link(t, earlier[id], given[id])
		}
		earlier[t.ID] = t
	}
}

func (r *reader) link(t, original *Transaction, given *givenBack) {
	switch {
	case original == nil:
		r.refuse(t.line, "the transaction %.60q that this one reverses must come earlier in the file, or have an earlier date", t.Reverses.ID)
		return
	case given.line != 0 && given.total >= original.total():
		r.refuse(t.line, "the transaction of line %d is reversed in line %d already, and can be reversed only once", original.line, given.line)
		return
	case given.line == 0 && maps.Equal(original.nets(), t.original().nets()):
		t.Reverses = &Original{Reference: original.Reference, ID: original.ID, Day: original.Day}
		*given = givenBack{line: t.line, total: original.total()}
		return
	case t.total() > original.total()-given.total:
		r.refuse(t.line, "a reversal or a refund must not give back more than is left of line %d", original.line)
		return
	}
	if given.line == 0 {
		for _, p := range original.Postings {
			given.left = append(given.left, p.Amount)
		}
	}
	given.line = t.line
	given.total += t.total()
	left, err := book.TakeRefund(original.booked(), given.left, t.booked())
	if err != nil { // A journal has only the net effect on each account, so it may have lost the posting that this refund mirrors.
		t.Reverses = nil
		r.origin.loneRefunds++
		return
	}
	given.left = left
	t.Reverses = &Original{Reference: original.Reference, ID: original.ID, Day: original.Day, Postings: original.Postings}
}

func (t *Transaction) total() (sum ledger.Amount) {
	for _, p := range t.Postings {
		sum = sum.PlusCapped(p.Amount)
	}
	return sum
}

func (t *Transaction) booked() (postings []book.Posting) {
	for _, p := range t.Postings {
		postings = append(postings, book.Posting{Debit: p.Debit, Credit: p.Credit, Amount: p.Amount})
	}
	return postings
}

// original is what a reversal or a refund says of the transaction that it gives back.
func (t *Transaction) original() *Transaction {
	original := &Transaction{Reference: t.Reverses.Reference, ID: t.Reverses.ID, Day: t.Reverses.Day, Postings: t.Reverses.Postings}
	if len(original.Postings) > 0 {
		return original
	}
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
	if o.loneRefunds > 0 {
		all = append(all, fmt.Sprintf("%d refunds are booked as ordinary transactions, because the file shows only the net effect of their originals: "+
			"the ledger does not count them when it limits further refunds of those originals", o.loneRefunds))
	}
	return all
}
