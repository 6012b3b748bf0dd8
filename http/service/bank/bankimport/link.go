package bankimport

import (
	"cmp"
	"slices"

	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/service/bank/statement"
	"coffer/store"
)

// reportedBatches returns the numbers of the batches that the file's status reports and ACH answers name, by their own
// ids or by those of their payouts. Zero stands for a payout that is in no batch.
func (j *job) reportedBatches(v *store.View) (numbers []uint64) {
	for _, report := range j.file.Reports {
		ids := []string{report.Message}
		for _, block := range report.Groups {
			ids = append(ids, block.Of)
		}
		var named []payment.Batch
		for _, id := range ids {
			b, known := batchIn(v, j.Tenant, id)
			if known {
				named = append(named, b)
				numbers = append(numbers, b.Number)
			}
		}
		for _, s := range report.Payments {
			p, known := payment.PayoutByDigits(v, j.Tenant, statement.FindPayout(s.Of))
			if !known {
				continue
			}
			refused, isUnclear := j.fileOfListed(v, &report, named, &p)
			if isUnclear {
				p.Out.Batch = 0 // The report does not prove that the bank has the payout's present batch.
			}
			numbers = append(numbers, cmp.Or(refused, p.Out.Batch))
		}
	}
	for _, a := range j.answered {
		p, _ := payment.Get(v, j.Tenant, a.Payout)
		numbers = append(numbers, cmp.Or(a.Refused, p.Out.Batch))
	}
	slices.Sort(numbers)
	return slices.Compact(numbers)
}

// refuseForeignReports refuses an unattended file that has nothing but reports on another sender's batches.
func (j *job) refuseForeignReports() error {
	if !j.Unattended || len(j.file.Reports) == 0 || len(j.file.Statements)+len(j.file.Outcomes)+len(j.file.ACH) > 0 {
		return nil
	}
	return j.view(func(v *store.View) error {
		if len(j.reportedBatches(v)) > 0 {
			return nil
		}
		first := &j.file.Reports[0]
		return refuse(first.Place, "the status report is about %q, which is not a batch of this bank account: "+
			"ask the bank whether it was meant for another sender", first.Message)
	})
}

// confirmBatches tells the link which of its batches the bank has, whoever has brought the file.
func (j *job) confirmBatches() error {
	var answered []uint64
	err := j.view(func(v *store.View) error {
		_, linked := link.Of(v, j.Tenant)
		if !linked {
			return nil
		}
		for _, number := range j.reportedBatches(v) {
			b, known := link.BatchOf(v, j.Tenant, number)
			if known && b.Status != link.Confirmed {
				answered = append(answered, number)
			}
		}
		for _, b := range link.Unconfirmed(v, j.Tenant) {
			if !slices.Contains(answered, b.Number) && b.Debited(v) {
				answered = append(answered, b.Number)
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	for _, number := range answered {
		if _, err := submit(j, link.Confirm, link.Numbered{Tenant: j.Tenant, Number: number}); err != nil {
			return err
		}
	}
	return nil
}
