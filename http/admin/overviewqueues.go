package admin

import (
	"iter"
	"slices"

	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/fsm/screening"
	"coffer/store"
)

// MaxCounted is the number at which an Overview stops counting the pending items of one kind.
const MaxCounted = 1000

// Queue counts the items of one kind that are waiting for a person's decision.
type Queue struct {
	Kind  string `json:"kind"`
	Count int    `json:"count" doc:"At most 1000"`
	Where string `json:"where" doc:"The command or the page that shows them"`
}

// queuesIn returns a Queue for each kind that has pending items. It leaves out the kinds that only staff see in the console's
// own queue, such as identity checks.
func queuesIn(r store.Reader) []Queue {
	var requests, lines, payouts, ledgerPayouts, files int
	platforms := slices.Concat(identity.StaffTenants, []string{identity.Qash, identity.VaultsPay})
	for _, tenant := range slices.Concat(platforms, payment.BoundLedgers(r)) {
		requests += countUpTo(approval.In(r, tenant, approval.Waiting, nil), MaxCounted-requests)
		lines += countUpTo(payment.AllUnmatched(r, tenant, true, nil), MaxCounted-lines)
		count := &ledgerPayouts
		if slices.Contains(platforms, tenant) {
			count = &payouts
		}
		*count += countUpTo(payment.ByStatus(r, tenant, payment.Out, payment.Requested, nil), MaxCounted-*count)
	}
	for _, l := range link.All(r) {
		files = min(files+len(link.Waiting(r, l.Config.Tenant)), MaxCounted)
	}
	queues := []Queue{
		{"requests for a second operator", countUpTo(approval.In(r, "", approval.Waiting, nil), MaxCounted), "coffer approval list"},
		{"requests for a second member of staff", requests, "the console"},
		{"payouts to approve", payouts, "the console"},
		{"payouts of ledgers to approve", ledgerPayouts, "the console, or coffer payment approve"},
		{"statement lines", lines, "coffer payment waiting"},
		{"bank files", files, "coffer payment link status"},
		{"screening cases", countUpTo(screening.Cases(r, screening.Open, nil), MaxCounted), "coffer screening case list"},
	}
	return slices.DeleteFunc(queues, func(q Queue) bool { return q.Count == 0 })
}

func countUpTo[T any](rows iter.Seq2[store.Cursor, T], limit int) (count int) {
	for range rows {
		if count == limit {
			break
		}
		count++
	}
	return count
}
