package ledgerimport

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/service/bank/statement"
	"coffer/http/service/books"
)

// statusColumn is account_status, as the names of columns are compared.
const statusColumn = "accountstatus"

// declaresAccount tells a row of a copy that has an account's status, and nothing of a transaction.
func declaresAccount(row statement.SheetRow) bool {
	booking := row.Cell("transaction") + row.Cell("reference") + row.Cell("debit") + row.Cell("credit")
	return row.Cell(statusColumn) != "" && booking == ""
}

// status reads that of an account. Any but an open account is opened as frozen, because its history has yet to be booked.
func (r *reader) status(line, at int, text string) error {
	text = strings.ToLower(cmp.Or(text, "open"))
	for flags, name := range books.CopyStatuses {
		if name == text {
			r.restrict(line, &r.Accounts[at], flags)
			return nil
		}
	}
	return faultAt(line, "the status %.30q must be open, frozen, frozen-by-staff, frozen-by-both or closed", text)
}

func (r *reader) restrict(line int, a *Account, flags ledger.Flags) {
	if flags == 0 || a.status&flags == flags { // Large metadata repeats the row.
		return
	}
	a.Frozen = true
	a.status |= flags
	switch {
	case flags == ledger.Frozen:
	case flags == ledger.Closed && (!r.isWhole || r.kind != Journal):
		r.origin.closed++
	default:
		r.Statuses = append(r.Statuses, Status{Account: a.Name, Flags: int64(flags), line: line})
	}
}

// readPostings takes the postings of a transaction from its rows, if those come as a debit and a credit of the same amount in
// turn. Otherwise it reports false. A copy from release 0.5 or earlier has only one row for each account.
func (r *reader) readPostings(t *Transaction, e *entry, way int) bool {
	rows := slices.DeleteFunc(slices.Clone(e.rows), func(one row) bool { // Such a row has only further metadata.
		return one.debit == statement.Cell{} && one.credit == statement.Cell{}
	})
	if len(rows)%2 != 0 || len(rows) > 2*book.MaxPostings {
		return false
	}
	// The caller has summed the rows, so every amount can be read.
	debitOf := func(one row) ledger.Amount {
		debit, _ := r.value(one.debit, way, one.line, one.account)
		credit, _ := r.value(one.credit, way, one.line, one.account)
		return debit - credit
	}
	var postings []Posting
	for pair := range slices.Chunk(rows, 2) {
		debit, credit, amount := &r.Accounts[pair[0].account], &r.Accounts[pair[1].account], debitOf(pair[0])
		if amount <= 0 || amount > ledger.MaxAmount || debitOf(pair[1]) != -amount || debit == credit || debit.Currency != credit.Currency {
			return false
		}
		postings = append(postings, Posting{Debit: debit.Name, Credit: credit.Name, Amount: amount})
	}
	t.Postings = postings
	return true
}

// givenBack is what the reversal or the refunds so far have left of a transaction.
type givenBack struct {
	line int             // of the latest of them
	left []ledger.Amount // of each posting of the original
}

func (g *givenBack) hasRest() bool {
	return slices.ContainsFunc(g.left, func(amount ledger.Amount) bool { return amount != 0 })
}

// linkReversals finds the original of each reversal and refund, in transactions that stand as they will be booked. It
// checks all that the ledger will, because a dry run does not see the originals in the steps before.
func (r *reader) linkReversals() {
	earlier := make(map[string]*Transaction, len(r.Transactions))
	given := map[string]givenBack{} // by the id of the original
	for i := range r.Transactions {
		t := &r.Transactions[i]
		if t.Reverses != nil {
			id := t.Reverses.ID
			given[id] = r.link(t, earlier[id], given[id])
		}
		earlier[t.ID] = t
	}
}

// link ties a reversal or a refund to its original, and returns what is left of that afterwards.
func (r *reader) link(t, original *Transaction, before givenBack) givenBack {
	isFirst := before.line == 0
	switch {
	case original == nil:
		r.refuse(t.line, "the transaction %.60q that this one reverses must come earlier in the file, or have an earlier date", t.Reverses.ID)
		return before
	case isFirst:
		before.left = nil
		for _, p := range original.Postings {
			before.left = append(before.left, p.Amount)
		}
	case !before.hasRest():
		r.refuse(t.line, "the transaction of line %d is reversed in line %d already, and can be reversed only once", original.line, before.line)
		return before
	}
	left, err := book.TakeRefund(original.booked(), before.left, t.booked())
	// In a copy with one row for each account, a reversal may pair its accounts in another way than its original.
	isPairedOtherwise := isFirst && maps.Equal(original.nets(), t.original().nets())
	if err != nil && !isPairedOtherwise {
		r.refuse(t.line, "a reversal or a refund must mirror postings of line %d, and must not give back more than is left of them", original.line)
		return before
	}
	after := givenBack{line: t.line, left: left}
	t.Reverses = &Original{Reference: original.Reference, ID: original.ID, Day: original.Day}
	if !isFirst || after.hasRest() {
		t.Reverses.Postings = original.Postings
	}
	return after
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

func (o origin) copyWarnings(f form) (all []string) {
	if !f.isWhole {
		all = append(all, "this copy is from release 0.6 or earlier, and has no metadata, holds or closed periods: money that was on hold in the old ledger "+
			"is available in this one, and an old statement or a retried payout would be booked again. To prevent that, upgrade the old cluster and copy again")
	}
	if o.closed > 0 {
		all = append(all, fmt.Sprintf("the file has %d closed accounts, which an import opens as frozen: close them again", o.closed))
	}
	return all
}
