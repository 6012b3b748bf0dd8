package modules

import (
	"coffer/fsm"
	"coffer/fsm/ledger/webhook"
	"coffer/fsm/payment/link"
	"coffer/fsm/product/aevion/risk"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/screening"
	"coffer/store"
)

// standing lists the functions that derive alarms from the current state, such as the alarm about paused payout
// exports. A derived alarm is not stored. It blocks no write, cannot be disarmed, and ends when its cause does. Its field
// Raised is the time at which the cause arose, or zero if the state does not record that time.
var standing = []func(store.Reader) []fsm.Alarm{
	rateAlarms, exportAlarms, leftOutAlarms, payoutAlarms, recallAlarms, addressAlarms, withdrawnAlarms, overdueAlarms,
	disagreementAlarms, overduePayoutAlarms, screening.Alarms, link.Alarms, risk.Alarms, plannedAlarms, webhook.Alarms,
	hotwallet.Alarms, stoppedWebhookAlarms,
}

// Alarms returns every alarm that an operator has to look at: first the stored alarms, then those derived from the state.
func Alarms(r store.Reader) []fsm.Alarm {
	all := fsm.Alarms(r)
	for _, find := range standing {
		all = append(all, find(r)...)
	}
	return all
}
