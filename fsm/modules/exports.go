package modules

import (
	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/store"
)

// ExportsPaused is the kind of the alarm about a bank account whose payouts are not exported until an operator resumes them
// after a restore. The alarm is derived from the state.
const ExportsPaused = "exports_paused"

// exportAlarms returns an alarm for each ledger or payment API whose exports are paused.
func exportAlarms(r store.Reader) (alarms []fsm.Alarm) {
	for _, tenant := range payment.BankTenants(r) {
		name := payment.LedgerOf(tenant)
		hasAlarm := len(alarms) > 0 && alarms[len(alarms)-1].Node == name
		if !hasAlarm && payment.Paused(r, tenant) {
			alarms = append(alarms, fsm.Alarm{Kind: ExportsPaused, Node: name, Raised: payment.RestoreOf(r, tenant).Time,
				Reason: "payout exports are paused, because the bank may have payout files that were sent after the restored backup; run coffer payment resume --ledger " + name})
		}
	}
	return alarms
}
