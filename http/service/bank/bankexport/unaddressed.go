package bankexport

import (
	"slices"

	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/http/api/personal"
	"coffer/http/service/bank/bankfile"
	"coffer/store"
)

// UnaddressedWarning comes with each batch that is Unaddressed.
const UnaddressedWarning = "The payouts of this batch lack a postal address or the payee's bank, so your bank may reject the batch."

// unaddressedVersion is that of the state machine from which a batch can be Unaddressed.
const unaddressedVersion = 4

// choose leaves the payouts of one file in a trial batch, and returns the unfit ones. Where the ledger allows it, those
// that only lack details come last, in a batch of their own, so that a bank which refuses that holds up no other payout.
func choose(v *store.View, trial *bankfile.Batch, format string) (unfit []bankfile.Unfit) {
	var lacking []bankfile.Payout
	if trial.Version >= unaddressedVersion && settings.WasOff(v, settings.LegacyPayoutsWithoutAddress) {
		trial.Payouts = slices.DeleteFunc(trial.Payouts, func(p bankfile.Payout) bool {
			lacks := trial.LacksDetails(format, &p)
			if lacks {
				lacking = append(lacking, p)
			}
			return lacks
		})
	}
	trial.Payouts, unfit = trial.Choose(format)
	if len(trial.Payouts) == 0 && len(lacking) > 0 {
		trial.Unaddressed = true
		trial.Payouts = lacking
		trial.Payouts, _ = trial.Choose(format) // None of them has another fault.
	}
	return unfit
}

// Stranded returns the unsent payouts that a pain.001 takes now, and none will once a version is in force.
// Lenient is the value that settings.PayoutsWithoutAddress will have then.
func Stranded(v *store.View, keys *personal.Keys, version uint32, lenient bool) (stranded []bankfile.Unfit) {
	for _, tenant := range payment.BankTenants(v) {
		now := bankfile.Batch{Batch: payment.Batch{Tenant: tenant, Version: store.VersionOf(v)}}
		now.Debtor, _ = payment.BankOf(v, tenant) // BankTenants lists those that have one.
		then := now
		then.Version = version
		for _, p := range inClear(v, keys, unsentOf(v, tenant)) {
			fault := then.Fault(bankfile.Pain001, &p)
			stillLeaves := lenient && version >= unaddressedVersion && then.LacksDetails(bankfile.Pain001, &p)
			if fault != "" && !stillLeaves && now.Fault(bankfile.Pain001, &p) == "" {
				stranded = append(stranded, bankfile.Unfit{Payout: p.ID, Reason: fault})
			}
		}
	}
	return stranded
}

func unsentOf(v *store.View, tenant string) (unsent []payment.Payment) {
	for _, status := range []payment.Status{payment.Approved, payment.Requested} {
		for _, p := range payment.ByStatus(v, tenant, payment.Out, status, nil) {
			if p.Unsent() {
				unsent = append(unsent, p)
			}
		}
	}
	return unsent
}
