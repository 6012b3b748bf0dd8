package payment

import (
	"cmp"
	"fmt"

	"coffer/fsm"
	"coffer/store"
)

// A bank may debit a file together with others, with a charge, net of returns, or in parts. So no amount proves that an
// unmatched debit is for something else, and only a person can say so. Until then the payouts of a refused file neither
// return to the queue, nor leave it, nor are refunded.

// ErrMayBeDebited refuses to fail a requeued payout while an unmatched debit may be for its refused file.
var ErrMayBeDebited = fsm.Reject(fsm.Conflict, "payout_may_be_debited")

// possibleDebit returns the id of an unmatched debit that may be for the file's payouts in a currency, or "". That is any debit
// that names one of its payouts, and any from its first day on that no other payment explains.
func (f *Refusal) possibleDebit(r store.Reader, currency string) store.ID {
	for _, u := range AllUnmatched(r, f.Tenant, true, nil) {
		if !u.Debit || u.Rail != Bank {
			continue
		}
		named, _ := payments.Get(r, u.Payment)
		if named.Out.Batch == f.Number || named.WasIn(r, f.Number) {
			return u.ID
		}
		isOfAnother := u.Amount <= named.Amount && u.Reason != Doubtful // A doubtful line may only resemble that payment's.
		if isOfAnother || u.Currency != currency {
			continue
		}
		if l, _ := LineOf(r, u.Tenant, u.External); cmp.Or(l.Day, DayOf(u.At)) >= f.FirstDay {
			return u.ID
		}
	}
	return ""
}

// WhyMayBeDebited returns a function that says why the bank may have paid a payout in a refused file that the payout has left.
// Its result completes the sentence "payout ID …", and is empty if no unmatched debit may be for such a file. It searches
// once for each file and currency.
func WhyMayBeDebited(r store.Reader) func(*Payment) string {
	type filePart struct {
		tenant, currency string
		batch            uint64
	}
	debits := map[filePart]store.ID{}
	return func(p *Payment) string {
		if p.Out.RefusedIn == 0 {
			return ""
		}
		for _, e := range formerEntries.Scan(r, p.ID, nil) {
			part := filePart{e.Tenant, p.Currency, e.Batch}
			if _, isSearched := debits[part]; !isSearched {
				f, _ := RefusalOf(r, e.Tenant, e.Batch)
				debits[part] = f.possibleDebit(r, p.Currency)
			}
			if debits[part] != "" {
				return fmt.Sprintf("may have been paid in the refused batch %d, as long as nobody has resolved the unmatched debit %s", e.Batch, debits[part])
			}
		}
		return ""
	}
}

// checkRefund rejects the refund of a requeued payout that the bank may have paid.
func (p *Payment) checkRefund(r store.Reader, rejection *fsm.Rejection) error {
	cause := WhyMayBeDebited(r)(p)
	if cause == "" {
		return nil
	}
	return rejection.With(fsm.Text("reason", fmt.Sprintf("Payout %s %s. Match, book or dismiss that line first.", p.ID, cause)))
}
