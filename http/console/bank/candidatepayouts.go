package bank

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/http/service/bank/bankexport"
	"coffer/store"
)

// payouts returns the one that the line names, or else for a debit all that are at the bank, behind their batches.
func (f *lineForms) payouts() (found []candidate) {
	named, _ := payment.Get(f.v.View, f.u.Tenant, f.u.Payment)
	_, _, fits := f.u.AsPayout(f.v.View)
	if fits || named.OfLedger() {
		return []candidate{f.payout(&named, namedByLine)}
	}
	if !f.u.Debit {
		return nil
	}
	sums, counts := map[uint64]ledger.Amount{}, map[uint64]int{}
	for _, p := range payment.PayoutsIn(store.Ascending, f.v.View, f.u.Tenant, payment.Submitted, nil) {
		if p.Currency == f.u.Currency {
			found = append(found, f.payout(&p, f.fitOfDebit(p.Amount)))
			sums[p.Out.Batch] = sums[p.Out.Batch].PlusCapped(p.Amount)
			counts[p.Out.Batch]++
		}
	}
	for _, batch := range slices.Sorted(maps.Keys(sums)) {
		describe := func() (string, console.HTML) {
			return fmt.Sprint(batchPrefix, batch), console.Text("The %v payouts of batch %v", counts[batch], batch)
		}
		if counts[batch] > 1 {
			found = slices.Insert(found, 0, candidate{amount: -sums[batch], fit: f.fitOfDebit(sums[batch]), describe: describe})
		}
	}
	return found
}

func (f *lineForms) fitOfDebit(amount ledger.Amount) fit {
	if -amount == f.sum() {
		return hasAmount
	}
	return noFit
}

func (f *lineForms) payout(p *payment.Payment, why fit) candidate {
	describe := func() (string, console.HTML) {
		return string(p.ID), console.Text("Payout %v to %v", cmp.Or(p.Out.Reference, string(p.ID)), bankexport.PayeeOf(f.v.View, f.v.People, p).Owner)
	}
	return candidate{amount: p.Amount * ledger.Amount(cmp.Compare(f.sum(), 0)), fit: why, describe: describe}
}
