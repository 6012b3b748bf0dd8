package stripe_test

import (
	"testing"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
)

func TestAnEventReinstatesWhatStripeGotBack(t *testing.T) {
	type object = map[string]any
	back := func(amount int, currency string, rate float64) []object {
		return []object{
			{"id": "txn_1", "amount": -10_000, "currency": currency},
			{"id": "txn_2", "amount": amount, "currency": currency, "exchange_rate": rate},
		}
	}
	for name, c := range map[string]struct {
		status, currency string
		transactions     []object
		reinstated       bool
		lost             ledger.Amount
	}{
		"all of a won dispute":              {"won", "usd", back(10_000, "usd", 0), true, 0},
		"the refunded part of a lost one":   {"lost", "usd", back(3000, "usd", 0), true, 7000},
		"a part, whatever the status":       {"won", "usd", back(3000, "usd", 0), true, 7000},
		"never more than was disputed":      {"won", "usd", back(12_000, "usd", 0), true, 0},
		"all, although the rate has moved":  {"won", "usd", back(8700, "eur", 0.87), true, 0},
		"a converted part at its rate":      {"lost", "usd", back(2700, "eur", 0.9), true, 7000},
		"a converted part in whole kronur":  {"lost", "isk", back(22, "eur", 0.007), true, 69},
		"nothing while no amount is stated": {"lost", "usd", nil, false, 0},
		"nothing without a rate":            {"lost", "usd", back(2700, "eur", 0), false, 0},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBench(t, "sk_live_1")
			event, err := b.read("charge.dispute.funds_reinstated", object{
				"id": "dp_1", "payment_intent": "pi_1", "amount": 10_000, "currency": c.currency, "status": c.status, "balance_transactions": c.transactions,
			})
			if err != nil {
				t.Fatal(err)
			}
			b.equal([]any{event.Taken.Dispute.Reinstated, event.Taken.Dispute.Lost}, []any{c.reinstated, c.lost})
		})
	}
}

func TestTheBalanceShowsWhichPartOfADisputeCameBack(t *testing.T) {
	b := newBench(t, "sk_live_1")
	b.do("/settle?currency=usd&amount=500")
	b.equal(b.pay(5_000_000, "KZT"), nil)
	b.do("/dispute/pi_2?amount=5000000", "/lost/dp_6?amount=1500000")
	page := b.page("")
	b.equal(page.Taken[0].Dispute, payment.Dispute{ID: "dp_6", Amount: 5_000_000, Reinstated: true, Lost: 3_500_000})
	b.equal([]ledger.Amount{page.Entries[0].Amount, page.Entries[0].Original}, []ledger.Amount{3000, 1_500_000})
}
