package payment

import (
	"iter"

	"coffer/store"
)

// Speed is how fast a payout should arrive. Commands cannot check whether the payee's account supports a speed, because the
// payee is encrypted. So the APIs check that when the payout is ordered, and each export checks it again.
type Speed string

// The speeds. They exist since version 5.
const (
	Standard Speed = ""
	Instant  Speed = "instant"  // by SEPA Instant, on any day
	SameDay  Speed = "same_day" // by Same Day ACH
)

var approvedInstant = store.AddIndex(payments, "instant", func(p *Payment) (all, bool) {
	return store.PairOf(store.Text(p.holder()), store.Newest(p.CreatedAt)), p.Out.Speed == Instant && p.Status == Approved
}).Since(5)

// InstantPayouts iterates over the approved instant payouts of a bank account, oldest first. It reads no other payout, so it
// is cheap enough for a bank link to call several times a second.
func InstantPayouts(r store.Reader, tenant string) iter.Seq2[store.Cursor, Payment] {
	if !approvedInstant.Ready(r) {
		return func(func(store.Cursor, Payment) bool) {}
	}
	return approvedInstant.ScanIn(store.Descending, r, store.Text(tenant), nil)
}
