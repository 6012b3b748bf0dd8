package books

import (
	"bufio"
	"encoding/csv"
	"iter"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

// copyHeader adds to the journal's columns what another ledger needs to guard the money as this one does.
var copyHeader = slices.Concat(journalHeader, []string{"reverses", "type", "overdraft", "account_status", "ceiling"})

// journalCopy writes a whole ledger for the import: a row for each account, also an unused one, and
// then the journal with its postings, and with its reversals and refunds marked.
func journalCopy(out *bufio.Writer, books Source, r Request) error {
	live, isLive := books.(*Live)
	if !isLive || r.Ledger == "" || r.From != 0 || r.To != 0 {
		return unsuitable("the format copy always covers one whole ledger and needs a running node: name a ledger, and give no dates")
	}
	err := writeCSV(out, live.chart(r.Scope), copyHeader, func(a chartedAccount) [][]string { return [][]string{a.cells()} })
	if err != nil {
		return err
	}
	file := csv.NewWriter(out) // It shares the buffer, so only the caller flushes.
	r.WithPostings = true      // A refund mirrors postings, so the net effect on each account is not enough.
	for t, err := range live.Transactions(r.Scope) {
		if err != nil {
			return err
		}
		for _, row := range t.rows() {
			if err := file.Write(append(row, t.Reverses, "", "", "", "")); err != nil {
				return err
			}
		}
	}
	return nil
}

// chartedAccount is an account with what restricts it.
type chartedAccount struct {
	Account
	overdraft, ceiling ledger.Amount
	flags              ledger.Flags
}

func (a chartedAccount) cells() []string {
	limit := func(amount ledger.Amount) string {
		if amount == book.Unlimited {
			return "unlimited"
		}
		return a.Decimal(amount)
	}
	status := "open"
	if a.flags&ledger.Closed != 0 {
		status = "closed"
	} else if a.flags&(ledger.Freezes|ledger.Stopped|ledger.Inactive) != 0 {
		status = "frozen"
	}
	return []string{"", "", "", "", a.Name, a.Currency, "", "", "", a.Type(), limit(a.overdraft), status, limit(a.ceiling)}
}

// chart iterates over all accounts of one ledger by name, each as it is when it is read.
func (b *Live) chart(s Scope) iter.Seq2[chartedAccount, error] {
	return func(yield func(chartedAccount, error) bool) {
		names, from := newNamer(s), ""
		inParts(b, yield, func(v *store.View) (part []chartedAccount, more bool) {
			for name, a := range ledger.Chart(v, s.Ledger, from) {
				if len(part) == partRows {
					from = name
					return part, true
				}
				part = append(part, chartedAccount{names.account(v, name, &a), book.OverdraftOf(&a), book.CeilingOf(&a), a.Flags})
			}
			return part, false
		})
	}
}
