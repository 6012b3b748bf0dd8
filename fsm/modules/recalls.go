package modules

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// RecallWaits is the kind of the alarm about a credit that the bank has recalled, while nobody has booked the recall yet.
// The alarm is derived from the state.
const RecallWaits = "recall_waits"

// recallAlarms returns an alarm for each bank account with an open recall. The alarm names only one recall, so the check
// stays cheap however many there are.
func recallAlarms(r store.Reader) (alarms []fsm.Alarm) {
	if ledger.LegacyAllowsSpendingRecalls(r) {
		return nil
	}
	for _, tenant := range payment.BankTenants(r) {
		if u, waits := payment.AnyOpenRecall(r, tenant); waits {
			reason := fmt.Sprintf("the bank has recalled an incoming payment with the unmatched line %s; unless that line is a duplicate of an earlier recall, debit the customer or book the line as a charge (your own expense)", u.ID)
			if l, _ := payment.LineOf(r, tenant, u.External); !l.Reversal {
				reason = fmt.Sprintf("the unmatched debit %s has the deposit reference and about the amount of an earlier credit, so the bank may have recalled that credit; the amount is blocked until you book or dismiss the line", u.ID)
			}
			alarms = append(alarms, fsm.Alarm{Kind: RecallWaits, Node: tenant, Raised: u.At, Reason: reason})
		}
	}
	return alarms
}
