package payment_test

import (
	"testing"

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
