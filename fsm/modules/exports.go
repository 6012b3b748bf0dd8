package modules

import (
	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/settings"
	"coffer/store"
)

// ExportsPaused is the kind of the standing alarm about a bank account whose payouts wait after a restore.
const ExportsPaused = "exports_paused"

// exportAlarms names each bank account that is paused, and a production ledger with a bank account
// that would not pause.
func exportAlarms(r store.Reader) (alarms []fsm.Alarm) {
	tenants := payment.BankTenants(r)
	for _, tenant := range tenants {
		if payment.Paused(r, tenant) {
			alarms = append(alarms, fsm.Alarm{Kind: ExportsPaused, Node: tenant, Raised: payment.RestoreOf(r, tenant).Time,
				Reason: "the bank may have batches that a restore has lost; run coffer payment resume --tenant " + tenant})
		}
	}
	if len(tenants) == 0 || settings.PauseExports.Of(r) || settings.Mode.Of(r) != settings.Production {
		return alarms
	}
	reason := "after a restore, payouts that the bank has would be exported again; run coffer settings set " + settings.PauseExports.Name + " 1"
	if store.VersionOf(r) < 2 {
		reason += " once the upgrade is finalized"
	}
	return append(alarms, fsm.Alarm{Kind: access.GuardOff, Node: settings.PauseExports.Name, Reason: reason})
}
