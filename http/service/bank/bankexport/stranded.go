package bankexport

import (
	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/http/api/personal"
	"coffer/http/service/bank/bankfile"
	"coffer/store"
)

// Stranded returns the unsent payouts that the release of the state's version can export, but that a file would leave out once
// the newest version is in force. It reads a state of any version.
//
// It does not count CSV as a way out, because few banks take that. Nor does it return a payout that will only wait for its
// account to cover it, because exporting that one first would lose the money.
func Stranded(v *store.View, keys *personal.Keys) (stranded []bankfile.Unfit) {
	for _, tenant := range payment.BankTenants(v) {
		now := bankfile.NewTrial(v, tenant, v.Applied().Time)
		for _, p := range inClear(v, keys, unsentOf(v, tenant)) {
			if cause := whyStranded(v, &now, &p); cause != "" {
				stranded = append(stranded, bankfile.Unfit{Payout: p.ID, Reason: cause})
			}
		}
	}
	return stranded
}

// whyStranded returns the cause for which a payout is stranded, or nothing. Now is a trial batch of the version in force.
func whyStranded(v *store.View, now *bankfile.Batch, p *bankfile.Payout) string {
	if checksRoutingNumbers(v) && now.HasWrongRoutingNumber(p) {
		if legacyExportsWrongRoutingNumbers(v) {
			return bankfile.WrongRoutingNumber
		}
		return "" // It is left out already.
	}
	then := *now
	then.Version = fsm.NewestVersion
	switch {
	case takes(&then, bankfile.Pain001, p), takes(&then, bankfile.NACHA, p):
		return ""
	case legacyExports(v, now, bankfile.Pain001, p):
		return then.Fault(bankfile.Pain001, p)
	case legacyExports(v, now, bankfile.Pacs008, p):
		return then.Fault(bankfile.Pacs008, p)
	}
	return ""
}

// takes reports whether a batch can have a payout in a file of a format.
func takes(b *bankfile.Batch, format string, p *bankfile.Payout) bool {
	return b.CheckFormat(format) == nil && b.Fault(format, p) == ""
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
