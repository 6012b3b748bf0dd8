package modules

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/store"
)

// The kinds of the alarms about what a bank has said of payouts. The last two are standing ones.
const (
	PayoutAcceptedLate = payment.AcceptedLate
	PayoutInDoubt      = "payout_in_doubt"
	PayoutPaidTwice    = "payout_paid_twice"
)

// payoutAlarms names each bank account with a payout in doubt or a payout that was paid twice. An
// alarm names the newest such payout, so it is cheap however many there are.
func payoutAlarms(r store.Reader) (alarms []fsm.Alarm) {
	for _, tenant := range payment.BankTenants(r) {
		for _, p := range payment.PayoutsInDoubt(r, tenant) {
			alarms = append(alarms, fsm.Alarm{Kind: PayoutInDoubt, Node: tenant, Reason: fmt.Sprintf(
				"the bank may or may not pay payout %s of batch %d (%s); ask it, then import the statement or a CSV of outcomes", p.ID, p.Out.Batch, p.Out.Doubt)})
			break
		}
		for u := range payment.PaidTwice(r, tenant) {
			alarms = append(alarms, fsm.Alarm{Kind: PayoutPaidTwice, Node: tenant, Reason: fmt.Sprintf(
				"the bank has debited payout %s, which was given back or debited before; recover the money and clear line %s", u.Payment, u.ID)})
			break
		}
	}
	return alarms
}
