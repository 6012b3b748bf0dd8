package modules

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/store"
)

// These are the kinds of alarm about the outcome of payouts at the bank. PayoutAcceptedLate is stored when it is raised.
// The others are derived from the state.
const (
	PayoutAcceptedLate = payment.AcceptedLate
	PayoutInDoubt      = "payout_in_doubt"
	PayoutPaidTwice    = "payout_paid_twice"
	PayoutRestored     = "payout_restored"
	PayoutOverdue      = "payout_overdue"
)

// payoutAlarms returns up to three alarms for each bank account: for a payout whose outcome at the bank is unclear, for one
// that a restore has revived, and for one that was paid twice. Each alarm names only one payout or batch, so the check stays cheap
// however many there are.
func payoutAlarms(r store.Reader) (alarms []fsm.Alarm) {
	for _, tenant := range payment.BankTenants(r) {
		for _, p := range payment.PayoutsInDoubt(r, tenant) {
			remedy := "ask the bank, then import the statement or a CSV of payout outcomes"
			if p.Attention() == payment.NameCheck {
				remedy = "check the payee's name, and release or cancel the payout at the bank"
			}
			alarms = append(alarms, fsm.Alarm{Kind: PayoutInDoubt, Node: tenant, Reason: fmt.Sprintf(
				"the bank may or may not pay payout %s of batch %d (%s); %s", p.ID, p.Out.Batch, p.Out.Doubt, remedy)})
			break
		}
		for _, p := range payment.RevivedPayouts(r, tenant) {
			alarms = append(alarms, fsm.Alarm{Kind: PayoutRestored, Node: tenant, Reason: fmt.Sprintf(
				"payout %s is approved in the restored backup, but may have been cancelled since; run coffer payment waiting --ledger %s, and approve or reject each such payout", p.ID, tenant)})
			break
		}
		if number, u := payment.RefusedFilePaidTwice(r, tenant); number != 0 {
			alarms = append(alarms, fsm.Alarm{Kind: PayoutPaidTwice, Node: tenant, Raised: u.At, Reason: fmt.Sprintf(
				"the bank seems to have debited the refused batch %d, whose payouts were requeued and are already debited or refunded; "+
					"ask the bank which of them it has paid, get the money back, and book or dismiss the unmatched line %s", number, u.ID)})
			continue
		}
		for u := range payment.PaidTwice(r, tenant) {
			alarms = append(alarms, fsm.Alarm{Kind: PayoutPaidTwice, Node: tenant, Raised: u.At, Reason: fmt.Sprintf(
				"the bank has debited payout %s, which was already refunded, debited or sent to another bank; get the money back, and book or dismiss the unmatched line %s", u.Payment, u.ID)})
			break
		}
	}
	return alarms
}

// overduePayoutAlarms returns an alarm for each bank account with a payout that no statement has debited in time. The alarm
// names the oldest such payout.
func overduePayoutAlarms(r store.Reader) (alarms []fsm.Alarm) {
	v, isView := r.(*store.View)
	if !isView || legacyExpectsNoStatements(r) {
		return nil
	}
	for _, tenant := range payment.BankTenants(r) {
		for p := range payment.OverduePayouts(r, tenant, v.Applied().Time) {
			alarms = append(alarms, fsm.Alarm{Kind: PayoutOverdue, Node: tenant, Reason: fmt.Sprintf(
				"no statement shows the debit of payout %s of batch %d yet; run coffer payment waiting --ledger %s, and ask the bank whether it has paid", p.ID, p.Out.Batch, tenant)})
			break
		}
	}
	return alarms
}
