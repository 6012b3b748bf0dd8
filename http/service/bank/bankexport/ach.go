package bankexport

import (
	"fmt"
	"slices"

	"coffer/fsm/payment"
	"coffer/http/api/personal"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/bank/payee"
	"coffer/store"
)

// dropCorrected takes the payouts to accounts that a notification of change has replaced out of a trial batch, in every
// format, and returns them. They were ordered before the notification came, or by staff.
func dropCorrected(v *store.View, keys *personal.Keys, trial *bankfile.Batch) (unfit []bankfile.Unfit, err error) {
	if !payment.HasCorrections(v, trial.Tenant) {
		return nil, nil
	}
	hashes, err := keys.HashesIn(v)
	if err != nil {
		return nil, err
	}
	trial.Payouts = slices.DeleteFunc(trial.Payouts, func(p bankfile.Payout) bool {
		by, isCorrected := payment.CorrectedBy(v, trial.Tenant, payee.AccountKeyOf(hashes, p.To))
		if isCorrected {
			unfit = append(unfit, bankfile.Unfit{Payout: p.ID, Reason: "uses account details that the payee's bank has corrected with a notification of change for payout " + string(by)})
		}
		return isCorrected
	})
	return unfit, nil
}

// numberACH gives a trial batch and its export what a NACHA file needs. If the day has had all its files, it takes the
// payouts out of the batch, and returns them.
func (o Order) numberACH(v *store.View, trial *bankfile.Batch, export *payment.Export) (unfit []bankfile.Unfit) {
	export.ACH, export.Date = bankfile.ACHDays(trial.At, o.Date, o.IsClosed)
	originator, _ := payment.OriginatorOf(v, o.Tenant)
	trial.NumberACH(&originator, &export.ACH)
	trial.Date = export.Date
	if trial.ACH.OfDay <= payment.MaxACHFiles {
		return nil
	}
	reason := fmt.Sprintf("must wait until the next day (New York time), because at most %d NACHA files can be sent per day", payment.MaxACHFiles)
	for i := range trial.Payouts {
		unfit = append(unfit, bankfile.Unfit{Payout: trial.Payouts[i].ID, Reason: reason})
	}
	trial.Payouts = nil
	return unfit
}
