package stripe

import (
	"math"
	"slices"

	"github.com/stripe/stripe-go/v85"

	"coffer/fsm/payment"
)

// withdrawal states a dispute whose money Stripe has taken out of the balance.
func withdrawal(d *stripe.Dispute, u *units) payment.Dispute {
	return payment.Dispute{ID: d.ID, Amount: u.of(d.Amount, d.Currency)}
}

// reinstatement states a dispute of which Stripe has got money back. That can be a part only: if
// a payment was partly refunded and is then disputed in full, the payer's bank returns the refunded
// part, and the dispute is lost. The transactions are those that the caller knows beside the
// dispute's own list. Without any, a lost dispute returns nothing until the reconciliation reads one.
func reinstatement(d *stripe.Dispute, u *units, transactions ...*stripe.BalanceTransaction) payment.Dispute {
	for _, t := range d.BalanceTransactions {
		known := func(other *stripe.BalanceTransaction) bool { return other.ID == t.ID }
		if t != nil && !slices.ContainsFunc(transactions, known) {
			transactions = append(transactions, t)
		}
	}
	var back int64
	for _, t := range transactions {
		back = min(back+returnedBy(t, d), d.Amount)
	}
	if back == 0 && d.Status != stripe.DisputeStatusLost {
		back = d.Amount
	}
	stated := withdrawal(d, u)
	if back > 0 {
		stated.Reinstated = true
		stated.Lost = u.of(d.Amount-back, d.Currency)
	}
	return stated
}

// returnedBy is how much of a dispute one transaction returns, in Stripe's unit of the dispute's
// currency. A converted one returns all of a dispute that is not lost, since the rate has moved
// since the withdrawal and says nothing about parts.
func returnedBy(t *stripe.BalanceTransaction, d *stripe.Dispute) int64 {
	switch {
	case t.Amount <= 0:
		return 0
	case t.Currency == d.Currency:
		return min(t.Amount, d.Amount)
	case d.Status != stripe.DisputeStatusLost:
		return d.Amount
	case t.ExchangeRate > 0:
		_, unit := ratio(currency(d.Currency))
		whole := math.Round(float64(t.Amount) / t.ExchangeRate / float64(unit))
		return int64(min(whole*float64(unit), float64(d.Amount)))
	}
	return 0
}
