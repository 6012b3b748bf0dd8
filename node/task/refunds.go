package task

import (
	"context"
	"errors"
	"iter"

	"coffer/fsm/payment"
	"coffer/store"
)

// refundsPerPass bounds one pass of Refunds.
const refundsPerPass = 64

// Refunds asks the rail for cards to give back what has left the wallets. A node that
// fails between the answer and its record lets the next leader ask for the same refund.
func Refunds(give func(ctx context.Context, refund, of *payment.Payment) (payment.Answer, error), alert func(text string, about ...any)) Task {
	at := func(pair [2]payment.Payment) store.Time { return pair[0].CreatedAt }
	return dueRows("refunds", returning, at, refundsPerPass, func(ctx context.Context, lead Lead, due [][2]payment.Payment) (err error) {
		for i := range due {
			answer, unknown := give(ctx, &due[i][0], &due[i][1])
			if unknown == nil {
				unknown = submit(ctx, lead, payment.CloseRefund, answer)
			}
			if unknown == nil && answer.Refused != "" {
				alert("Stripe refused a refund, and the money is back in the wallet", "refund", answer.Refund, "reason", answer.Refused)
			}
			err = errors.Join(err, unknown) // one that waits keeps no other waiting
		}
		return err
	})
}

// returning lists each waiting refund with the payment that it gives back.
func returning(r store.Reader) iter.Seq[[2]payment.Payment] {
	return func(yield func([2]payment.Payment) bool) {
		payment.Returning(r)(func(refund, of payment.Payment) bool { return yield([2]payment.Payment{refund, of}) })
	}
}
