package modules

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/store"
)

// PayoutsLeftOut is the kind of the alarm about approved payouts that cannot be included in a payout file for the bank. The
// alarm is derived from the state.
const PayoutsLeftOut = "payouts_left_out"

// leftOutAlarms returns an alarm for each bank account with payouts that were left out. The alarm names the first of them.
func leftOutAlarms(r store.Reader) (alarms []fsm.Alarm) {
	for _, tenant := range payment.BankTenants(r) {
		waiting := payment.LeftOut(r, tenant)
		if len(waiting) == 0 {
			continue
		}
		reason := fmt.Sprintf("payout %s %s, so it was left out of the payout file; to see all such payouts, run coffer payment left-out --ledger %s", waiting[0].Payout, waiting[0].Cause, tenant)
		alarms = append(alarms, fsm.Alarm{Kind: PayoutsLeftOut, Node: tenant, Reason: reason})
	}
	return alarms
}
