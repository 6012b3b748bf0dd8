package payment_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/node/tools/testenv"
	"coffer/store"
)

// sumStated is the event charge.refunded of pi_1.
func sumStated(sum ledger.Amount, at store.Time) payment.Taken {
	return payment.Taken{External: "pi_1", Currency: "KZT", Refunded: sum, At: at}
}

// failureStated is the event refund.failed of pi_1.
func failureStated(f payment.FailedRefund) payment.Taken {
	return payment.Taken{External: "pi_1", Currency: "KZT", Failed: []payment.FailedRefund{f}}
}

// refundedHere refunds a part of a new top-up of 1000 as an administrator, and lets Stripe take it as re_1.
func refundedHere(b *bank.Bank, w store.ID, amount ledger.Amount) store.ID {
	if _, err := giveBack(b, credit(b, payment.Stripe, paid(cards(b, w, 1000), "pi_1"))[0].Transaction, amount); err != nil {
		b.Fatal(err)
	}
	own := waiting(b)[0].ID
	answer(b, payment.Answer{Refund: own, External: "re_1"})
	return own
}

func TestAFailedRefundOfTheDashboardReturnsOnceAndKeepsItsReason(t *testing.T) {
	b, w := customer(t)
	p := cards(b, w, 1000)
	credit(b, payment.Stripe, paid(p, "pi_1"))
	takeBack(b, sumStated(1000, 1))
	failed := payment.FailedRefund{ID: "re_1", Amount: 1000, Reason: "lost_or_stolen_card", MadeAt: 1, FailedAt: 2}
	for _, again := range []bool{false, true} {
		b.Equal(takeBack(b, failureStated(failed)).Repeated, again)
		takeBack(b, sumStated(1000, 1))
		b.Equal([]any{b.Balance(w), len(unmatched(b))}, []any{ledger.Amount(1000), 0})
	}
	p.External = "pi_1"
	b.Read(func(v *store.View) { b.Equal(payment.FailedRefunds(v, &p), []payment.FailedRefund{failed}) })
	takeBack(b, sumStated(1000, 3)) // a second refund has the same sum
	b.Equal(b.Balance(w), ledger.Amount(0))
}

func TestAFailureThatOvertakesItsRefundCancelsNoOther(t *testing.T) {
	b, w := customer(t)
	credit(b, payment.Stripe, paid(cards(b, w, 1000), "pi_1"))
	takeBack(b, sumStated(300, 1))
	takeBack(b, failureStated(payment.FailedRefund{ID: "re_2", Amount: 200, MadeAt: 2, FailedAt: 3}))
	b.Equal(b.Balance(w), ledger.Amount(700))
}

// TestRefundsFailInAnyOrder delivers events and lists late, twice and shuffled, the payment's own
// among them. In the end the wallet has what Stripe has left.
func TestRefundsFailInAnyOrder(t *testing.T) {
	seed := testenv.Seed(t)
	random := rand.New(rand.NewPCG(seed, 0))
	b, w := customer(t)
	var want ledger.Amount
	for round := range 40 {
		events, left := refundHistory(random)
		events = append(events, events[:random.IntN(len(events))]...)
		random.Shuffle(len(events), func(i, j int) { events[i], events[j] = events[j], events[i] })
		intent, paidAt := fmt.Sprint("pi_", round), random.IntN(len(events))
		for i, e := range events {
			if e.External = intent; i == paidAt {
				credit(b, payment.Stripe, paid(cards(b, w, 1000), intent))
			}
			takeBack(b, e)
		}
		if want += left; b.Balance(w) != want {
			t.Fatalf("the wallet has %d, want %d, after %+v", b.Balance(w), want, events)
		}
	}
}

// refundHistory refunds a payment of 1000, lets some refunds fail, and lists them now and then.
func refundHistory(random *rand.Rand) (events []payment.Taken, left ledger.Amount) {
	var standing []payment.FailedRefund
	listed := payment.Taken{Currency: "KZT", Gross: true}
	left = 1000
	for now := store.Time(1); now < 9; now++ {
		if len(standing) > 0 && (left == 0 || random.IntN(2) == 0) {
			at := random.IntN(len(standing))
			f := standing[at]
			f.FailedAt, left, standing = now, left+f.Amount, slices.Delete(standing, at, at+1)
			events, listed.Failed = append(events, failureStated(f)), append(slices.Clip(listed.Failed), f)
		} else {
			f := payment.FailedRefund{ID: fmt.Sprint("re_", int64(now)), Amount: 1 + ledger.Amount(random.Int64N(int64(left))), MadeAt: now}
			left, standing, listed.Refunded, listed.At = left-f.Amount, append(standing, f), listed.Refunded+f.Amount, now
			events = append(events, sumStated(1000-left, now))
		}
		if random.IntN(5) == 0 {
			events = append(events, listed)
		}
	}
	return events, left
}

func TestARefundThatADisputeHasOvertakenIsNotSentAgain(t *testing.T) {
	b, w := customer(t)
	own := refundedHere(b, w, 1000)
	takeBack(b, sumStated(1000, 1))
	takeBack(b, payment.Taken{External: "pi_1", Currency: "KZT", Dispute: payment.Dispute{ID: "dp_1", Amount: 1000}})
	for range 2 {
		takeBack(b, failureStated(payment.FailedRefund{ID: "re_1", Own: own, Amount: 1000, Reason: payment.RefundDisputed, MadeAt: 1, FailedAt: 2}))
		b.Equal([]any{b.Balance(w), len(unmatched(b))}, []any{ledger.Amount(0), 0})
	}
}

func TestAnAdministratorsFailedRefundWaitsAndCanBeMadeAgainAtStripe(t *testing.T) {
	b, w := customer(t)
	own := refundedHere(b, w, 400)
	takeBack(b, sumStated(500, 2)) // 100 more in the dashboard
	done := takeBack(b, failureStated(payment.FailedRefund{ID: "re_1", Own: own, Amount: 400, Reason: "declined", MadeAt: 1, FailedAt: 3}))
	b.Equal([]any{done.Reason, b.Balance(w), unmatched(b)[0].External}, []any{payment.RefundFailed, ledger.Amount(500), "re_1 failed"})
	takeBack(b, sumStated(500, 4))
	b.Equal(b.Balance(w), ledger.Amount(500))
}

func TestAFailedRefundOfTheDashboardLeavesAnAdministratorsStanding(t *testing.T) {
	b, w := customer(t)
	deposit := credit(b, payment.Stripe, paid(cards(b, w, 1000), "pi_1"))[0]
	takeBack(b, sumStated(300, 1))
	if _, err := giveBack(b, deposit.Transaction, 200); err != nil {
		t.Fatal(err)
	}
	takeBack(b, failureStated(payment.FailedRefund{ID: "re_1", Amount: 300, MadeAt: 1, FailedAt: 2}))
	b.Equal(b.Balance(w), ledger.Amount(800))
}

func TestRefundsOfVersion1FailAfterTheUpgrade(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 1})
	b.Register("ann@example.org")
	w := b.Open("KZT", "", 0)
	own := refundedHere(b, w, 400)
	takeBack(b, sumStated(700, 0))
	credit(b, payment.Stripe, payment.Receipt{External: "re_1 failed", Checkout: own, Amount: 400, Currency: "KZT"})
	b.Equal([]any{b.Balance(w), len(unmatched(b))}, []any{ledger.Amount(300), 1})

	bank.By(b, operator, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 2})
	takeBack(b, failureStated(payment.FailedRefund{ID: "re_2", Amount: 300, MadeAt: 2, FailedAt: 4}))
	b.Equal(b.Balance(w), ledger.Amount(600))
	takeBack(b, failureStated(payment.FailedRefund{ID: "re_1", Own: own, Amount: 400, Reason: payment.RefundDisputed, MadeAt: 1, FailedAt: 3}))
	b.Equal([]any{b.Balance(w), len(unmatched(b))}, []any{ledger.Amount(1000), 0})
}
