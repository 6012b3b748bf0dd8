package task

import (
	"context"
	"errors"
	"time"

	"coffer/fsm/approval"
	"coffer/fsm/custody"
	"coffer/fsm/file"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/identity/reputation"
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/http/service/stripe"
	"coffer/store"
)

// Files removes the files that nobody keeps.
func Files() Task { return whenDue("files", file.NextSweep, file.Sweep) }

// Cases ends the identity checks for which no documents have come in time.
func Cases() Task { return whenDue("cases", kyc.NextExpiry, kyc.ExpireCases) }

// Issuing renews and expires payment cards.
func Issuing() Task { return whenDue("issuing", issuing.NextDue, issuing.AttendDue) }

// Unsigned ends the payouts of hot wallets that were not decided or signed in time.
func Unsigned() Task { return whenDue("unsigned", hotwallet.NextExpiry, hotwallet.Expire) }

// Settlements makes the days of card issuers final.
func Settlements() Task { return whenDue("settlements", account.NextClose, account.CloseDays) }

// Authorizations ends the holds of card payments, and the decisions that a failed node has left open.
func Authorizations() Task { return whenDue("authorizations", clearing.NextExpiry, clearing.Expire) }

// Withdrawals ends those that were not signed in time, and plays the signer on the sandbox.
func Withdrawals() Task { return whenDue("withdrawals", custody.NextDue, custody.AttendDue) }

// Sandbox plays the bank for payouts on the sandbox rail.
func Sandbox() Task { return whenDue("sandbox", payment.NextPlay, payment.PlaySandbox) }

// Escrows cancels contracts that nobody has funded in time.
func Escrows() Task { return whenDue("escrows", escrow.NextExpiry, escrow.Expire) }

// Approvals ends wishes that nobody has decided in time.
func Approvals() Task {
	return whenDue("approvals", earliest(values(approval.Due), func(w approval.Wish) store.Time { return w.ExpiresAt }), approval.ExpireWishes)
}

// Days sums up what was earned on days that are over, and publishes the scores that
// everybody may see only then.
func Days() Task { return while("days", reputation.DayIsOver, reputation.CloseDays, 0) }

// Forget removes deliveries that were taken long ago.
func Forget() Task {
	return while("forget", outbox.HasOld, outbox.ForgetDeliveries, 50*time.Millisecond)
}

// Checkouts ends checkouts that nobody has paid in time, so that limits need not
// expect their money any more. It asks Stripe first, unless cards is nil. Without an answer they
// expire all the same, since money that is found later is still credited.
func Checkouts(cards *stripe.Rail) Task {
	return dueRows("checkouts", payment.Expiring, func(p payment.Payment) store.Time { return p.In.ExpiresAt }, 1000,
		func(ctx context.Context, lead Lead, due []payment.Payment) error {
			var expired payment.Expiry
			for i := range due {
				expired.IDs = append(expired.IDs, due[i].ID)
			}
			return errors.Join(creditPaid(ctx, lead, cards, due), submit(ctx, lead, payment.ExpireCheckouts, expired))
		})
}

// Erasure destroys the data keys of people who have left, once their data need not
// be kept any more.
func Erasure() Task {
	return dueRows("erasure", values(identity.DataKeysDue), func(k identity.DataKey) store.Time { return k.DestroyAt }, 256,
		func(ctx context.Context, lead Lead, due []identity.DataKey) error {
			var destroyed identity.Due
			for i := range due {
				destroyed.Keys = append(destroyed.Keys, due[i].ID)
			}
			return submit(ctx, lead, identity.DestroyDataKeys, destroyed)
		})
}
