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

// submittedPayouts are those of one bank account that are at the bank. A page reads them once for all its lines.
type submittedPayouts struct {
	all    []payment.Payment
	isRead bool
}

func (s *submittedPayouts) of(v *console.Visit, tenant string) []payment.Payment {
	if !s.isRead {
		for _, p := range payment.PayoutsIn(store.Ascending, v.View, tenant, payment.Submitted, nil) {
			s.all = append(s.all, p)
		}
		s.isRead = true
	}
	return s.all
}

// payoutCandidates returns the payout that the line names, or else for a debit those that are at the bank, behind their
// batches. A payout of another amount is among them only if withUnfit is set.
func (f *lineForms) payoutCandidates(withUnfit bool) (found []candidate) {
	if len(f.others) > 0 {
		return nil
	}
	named, _ := payment.Get(f.v.View, f.u.Tenant, f.u.Payment)
	_, _, fits := f.u.AsPayout(f.v.View)
	if fits || named.OfLedger() {
		return []candidate{f.payout(&named, namedByLine)}
	}
	if !f.u.Debit {
		return nil
	}
	sums, counts := map[uint64]ledger.Amount{}, map[uint64]int{}
	f.payouts = cmp.Or(f.payouts, &submittedPayouts{})
	submitted := f.payouts.of(f.v, f.u.Tenant)
	for i := range submitted {
		p := &submitted[i]
		if p.Currency != f.u.Currency {
			continue
		}
		if why := f.fitOfDebit(p.Amount); why != noFit || withUnfit {
			found = append(found, f.payout(p, why))
		}
		sums[p.Out.Batch] = sums[p.Out.Batch].PlusCapped(p.Amount)
		counts[p.Out.Batch]++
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
