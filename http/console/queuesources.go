package console

import (
	"iter"

	"coffer/fsm/approval"
	"coffer/fsm/payment"
	"coffer/store"
)

// WaitingWishes returns the QueueOf.Index for a tenant's pending approval requests.
func WaitingWishes(tenant string) *Dated[approval.Wish] {
	return &Dated[approval.Wish]{
		Scan: func(v *Visit, after store.Cursor) iter.Seq2[store.Cursor, approval.Wish] {
			return approval.In(v.View, tenant, approval.Waiting, after)
		},
		At:  func(w approval.Wish) store.Time { return w.CreatedAt },
		Get: func(v *Visit, id store.ID) (approval.Wish, bool) { return approval.Get(v.View, tenant, id) },
	}
}

// WaitingPayments returns the QueueOf.Index for the payments of a platform that scan yields. The scan must yield the newest
// first.
func WaitingPayments(platform string, scan func(*Visit, store.Cursor) iter.Seq2[store.Cursor, payment.Payment]) *Dated[payment.Payment] {
	return &Dated[payment.Payment]{
		Scan: scan,
		At:   func(p payment.Payment) store.Time { return p.CreatedAt },
		Get:  func(v *Visit, id store.ID) (payment.Payment, bool) { return payment.Get(v.View, platform, id) },
	}
}

// WaitingPayouts returns the QueueOf.Index for a platform's payouts that have reached the status s.
func WaitingPayouts(platform string, s payment.Status) *Dated[payment.Payment] {
	return WaitingPayments(platform, func(v *Visit, after store.Cursor) iter.Seq2[store.Cursor, payment.Payment] {
		return payment.PayoutsLike(v.View, platform, s, after)
	})
}

// PaymentValue implements QueueOf.Value for a queue of payments.
func PaymentValue(_ *Visit, p payment.Payment) Value { return ValueOf(p.Amount, p.Currency) }
