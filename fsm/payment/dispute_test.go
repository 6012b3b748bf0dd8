package payment_test

import (
	"fmt"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
)

// The customer has topped up 100.00, was refunded 30.00, and has disputed all 100.00.
func TestAPartlyWonDisputeReturnsOnlyItsPart(t *testing.T) {
	facts := map[rune]payment.Taken{
		'r': {Refunded: 3000},
		'd': {Dispute: payment.Dispute{ID: "dp_1", Amount: 10_000}},
		'p': {Dispute: payment.Dispute{ID: "dp_1", Amount: 10_000, Reinstated: true, Lost: 7000}},
		'w': {Dispute: payment.Dispute{ID: "dp_1", Amount: 10_000, Reinstated: true}},
	}
	for order, want := range map[string]ledger.Amount{"rdp": 0, "prd": 0, "dprdp": 0, "rdpw": 7000, "rdwp": 7000} {
		t.Run(order, func(t *testing.T) {
			b, w := customer(t)
			credit(b, payment.Stripe, paid(cards(b, w, 10_000), "pi_1"))
			for _, letter := range order {
				fact := facts[letter]
				fact.External = "pi_1"
				fact.Currency = "KZT"
				takeBack(b, fact)
			}
			b.Equal(b.Balance(w), want)
		})
	}
}

func TestAPaymentRefusesItsHundredAndFirstDisputeOrFailure(t *testing.T) {
	for name, fact := range map[string]func(id string) payment.Taken{
		"dispute": func(id string) payment.Taken {
			return payment.Taken{External: "pi_1", Currency: "KZT", Dispute: payment.Dispute{ID: id, Amount: 1}}
		},
		"failure": func(id string) payment.Taken {
			return failureStated(payment.FailedRefund{ID: id, Amount: 1, MadeAt: 1, FailedAt: 2})
		},
	} {
		t.Run(name, func(t *testing.T) {
			b, w := customer(t)
			credit(b, payment.Stripe, paid(cards(b, w, 1000), "pi_1"))
			for i := range 100 {
				takeBack(b, fact(fmt.Sprint(i)))
			}
			further := fact("further")
			further.Tenant = identity.AEVION
			further.Rail = payment.Stripe
			asRail(b, payment.Stripe, func() { _ = fsmtest.Rejects(b.Machine, payment.TakeBack, further, ledger.ErrTooLarge) })
		})
	}
}
