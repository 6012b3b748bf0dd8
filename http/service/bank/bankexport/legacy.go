package bankexport

import (
	"slices"

	"coffer/fsm/settings"
	"coffer/http/service/bank/bankfile"
	"coffer/store"
)

// UnaddressedWarning comes with each batch that is Unaddressed. No such batch is made from version 7 on.
const UnaddressedWarning = "The payouts of this batch lack a postal address or the payee's bank, so your bank may reject the batch."

// legacyExportsUnaddressed reports whether payouts that only lack an address, a name or the payee's bank could leave in a batch
// of their own. That was so from version 4 to version 6, with COFFER_PAYOUTS_WITHOUT_ADDRESS on.
func legacyExportsUnaddressed(r store.Reader) bool {
	return store.VersionOf(r) >= 4 && settings.WasOff(r, settings.LegacyPayoutsWithoutAddress)
}

// legacyChooseUnaddressedLast is choose while legacyExportsUnaddressed holds. The payouts that only lack details come last, in a
// batch of their own, so that a bank which refuses that holds up no other payout.
func legacyChooseUnaddressedLast(trial *bankfile.Batch, format string) (unfit []bankfile.Unfit) {
	var lacking []bankfile.Payout
	trial.Payouts = slices.DeleteFunc(trial.Payouts, func(p bankfile.Payout) bool {
		lacks := trial.LacksDetails(format, &p)
		if lacks {
			lacking = append(lacking, p)
		}
		return lacks
	})
	trial.Payouts, unfit = trial.Choose(format)
	if len(trial.Payouts) == 0 && len(lacking) > 0 {
		trial.Unaddressed = true
		trial.Payouts = lacking
		trial.Payouts, _ = trial.Choose(format) // None of them has another fault.
	}
	return unfit
}

// legacyExports reports whether the release of the state's version could export a payout in pain.001 or pacs.008. Trial is a
// batch of that version. Before version 2 there was no pain.001.
func legacyExports(r store.Reader, trial *bankfile.Batch, format string, p *bankfile.Payout) bool {
	lacksFormat := bankfile.IsPain(format) && store.VersionOf(r) < 2
	if lacksFormat || trial.CheckFormat(format) != nil {
		return false
	}
	return trial.Fault(format, p) == "" || legacyExportsUnaddressed(r) && trial.LacksDetails(format, p)
}

// legacyExportsWrongRoutingNumbers reports whether a payout with a wrong US routing number could be exported even with
// COFFER_STRICT_REQUESTS on. That was so before version 5.
func legacyExportsWrongRoutingNumbers(r store.Reader) bool { return store.VersionOf(r) < 5 }
