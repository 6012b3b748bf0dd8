package funds

import (
	"coffer/fsm/payment"
	"coffer/store"
)

// A recall that a customer's wallet does not cover becomes a receivable, and is flagged. Their payouts wait until
// staff have reviewed it, because the money that those hold may be the recalled one.
func init() {
	payment.AddDebtorCheck(func(r store.Reader, owner store.ID) bool {
		for _, t := range WaitingOf(r, owner, FlaggedQueue, nil) {
			if t.Type == Reversal {
				return true
			}
		}
		return false
	})
}
