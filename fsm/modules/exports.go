package modules

import (
	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/settings"
	"coffer/store"
)

// ExportsPaused is the kind of the alarm about a bank account whose payouts are not exported until an operator resumes them
// after a restore. The alarm is derived from the state.
const ExportsPaused = "exports_paused"

// exportAlarms returns an alarm for each ledger or payment API whose exports are paused. It also warns if PauseExports is off in a
// production ledger with a bank account, because payouts could then be sent twice after a restore.
func exportAlarms(r store.Reader) (alarms []fsm.Alarm) {
	tenants := payment.BankTenants(r)
	for _, tenant := range tenants {
		name := payment.LedgerOf(tenant)
		hasAlarm := len(alarms) > 0 && alarms[len(alarms)-1].Node == name
		if !hasAlarm && payment.Paused(r, tenant) {
			alarms = append(alarms, fsm.Alarm{Kind: ExportsPaused, Node: name, Raised: payment.RestoreOf(r, tenant).Time,
				Reason: "payout exports are paused, because the bank may have payout files that were sent after the restored backup; run coffer payment resume --ledger " + name})
		}
	}
	if len(tenants) == 0 || settings.PauseExports.Of(r) || settings.Mode.Of(r) != settings.Production {
		return alarms
	}
	reason := "after a restore, payouts that the bank has already received would be exported again; run coffer settings set " + settings.PauseExports.Name + " 1"
	if store.VersionOf(r) < 2 {
		reason += ", once the upgrade is finalized with coffer cluster finalize-upgrade"
	}
	return append(alarms, fsm.Alarm{Kind: access.GuardOff, Node: settings.PauseExports.Name, Reason: reason})
}
