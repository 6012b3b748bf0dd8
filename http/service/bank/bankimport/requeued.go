package bankimport

import (
	"cmp"
	"slices"
	"strings"

	"coffer/fsm/payment"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/bank/statement"
	"coffer/store"
)

// A requeued payout keeps its id, so the id alone does not say which of its files an answer of the bank is about.

// payoutsInFile returns the payouts that the file of a batch had, including those that have been requeued since.
func payoutsInFile(v *store.View, b payment.Batch) []payment.Payment {
	payouts := payoutsOf(v, b)
	remaining := len(payouts)
	for _, e := range payment.FormerEntries(v, b.Tenant, b.Number) {
		p, _ := payment.Get(v, b.Tenant, e.Payout)
		if p.Out.Batch != b.Number {
			payouts = append(payouts, p)
		}
	}
	if len(payouts) > remaining {
		slices.SortFunc(payouts, func(x, y payment.Payment) int { return cmp.Compare(x.ID, y.ID) })
	}
	return payouts
}

// firstRequeued returns a payout that has left a batch, if there is one.
func firstRequeued(v *store.View, b payment.Batch) (payment.Payment, bool) {
	for _, e := range payment.FormerEntries(v, b.Tenant, b.Number) {
		p, _ := payment.Get(v, b.Tenant, e.Payout)
		if p.Out.Batch != b.Number {
			return p, true
		}
	}
	return payment.Payment{}, false
}

// fileOfListed says which file a report means when it lists a payout and names these batches. The number is that of a refused
// batch which the payout has left, and zero for the payout's own batch. It is unclear if the report may mean either.
func (j *job) fileOfListed(v *store.View, report *statement.StatusReport, named []payment.Batch, p *payment.Payment) (refused uint64, isUnclear bool) {
	namesOwn := false
	for i := range named {
		namesOwn = namesOwn || named[i].Number == p.Out.Batch
		if p.WasIn(v, named[i].Number) {
			refused = named[i].Number
		}
	}
	switch {
	case namesOwn:
		return 0, refused != 0
	case refused != 0:
		return refused, false
	case p.Out.RefusedIn != 0 && p.Out.Batch == 0:
		return p.Out.RefusedIn, false
	}
	return 0, p.Out.RefusedIn != 0 || j.mayMeanLostFile(v, report, p)
}

// mayMeanLostFile reports whether a report has the MsgId of another batch than the payout's, where a restore may have lost
// that the payout was requeued from it.
func (j *job) mayMeanLostFile(v *store.View, report *statement.StatusReport, p *payment.Payment) bool {
	number, isBatch := bankfile.BatchNumber(report.Message)
	if !isBatch || number == p.Out.Batch {
		return false
	}
	b, _ := payment.BatchOf(v, j.Tenant, p.Out.Batch)
	return b.Forgotten && !strings.EqualFold(b.Message, report.Message)
}

// tellOfRefused notes what has become of a verdict about a refused file.
func (j *job) tellOfRefused(v *verdict) {
	if !v.DisputesRefusal() {
		j.result.note("The status report is about batch %d, whose payouts were requeued, so it changes nothing.", v.Refused)
		return
	}
	j.result.note("The bank may pay batch %d, although its payouts were requeued. Those that have not ended are now in doubt. "+
		"Ask the bank which of them it pays, and to stop any later file with them.", v.Refused)
}
