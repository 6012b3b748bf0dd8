package modules

import (
	"coffer/fsm"
	"coffer/fsm/ledger/webhook"
	"coffer/fsm/payment/link"
	"coffer/fsm/product/aevion/risk"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/screening"
	"coffer/store"
)

// standing lists the functions that find alarms in the state itself, such as a guard that is
// switched off. Such an alarm is not stored. It stops no write, cannot be disarmed, and ends with
// its cause. Its Raised is when the cause that it names arose, or zero if the state has no such time.
var standing = []func(store.Reader) []fsm.Alarm{
	rateAlarms, entryAlarms, keyAlarms, access.GuardsOff, exportAlarms, leftOutAlarms, payoutAlarms, recallAlarms,
	stripeAlarms, strangerAlarms, addressAlarms, publicAlarms, withdrawnAlarms, overdueAlarms,
	disagreementAlarms, overduePayoutAlarms, payoutGuardAlarms, strictAlarms,
	factorAlarms, screening.Alarms, link.Alarms, risk.Alarms, plannedAlarms, openEntryAlarms, webhook.Alarms,
}

// Alarms returns all that an operator has to look at: the alarms that were raised, then the
// standing ones.
func Alarms(r store.Reader) []fsm.Alarm {
	all := fsm.Alarms(r)
	for _, find := range standing {
		all = append(all, find(r)...)
	}
	return all
}
