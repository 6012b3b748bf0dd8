package stripe

import (
	"errors"
	"fmt"

	"github.com/stripe/stripe-go/v85"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
)

// Inexpressible is the code of ErrAmount in answers.
const Inexpressible = "amount_not_expressible"

// ErrAmount is an amount that one side has and the other cannot express. Nothing is ever rounded.
var ErrAmount = errors.New("the amount cannot be expressed")

// decimals are those of Stripe's amounts where they are not ISO 4217's, which the ledger follows
// (docs.stripe.com/currencies). HUF and TWD are not here: only their payouts must be whole.
var decimals = map[string]int{"ISK": 2, "UGX": 2, "MGA": 0}

// ratio says that so many minor units of the ledger are so many of Stripe. One of the two is 1.
func ratio(currency string) (ours, theirs int64) {
	ours = 1
	theirs = 1
	if at, differs := decimals[currency]; differs {
		for range at - money.Decimals(currency) {
			theirs *= 10
		}
		for range money.Decimals(currency) - at {
			ours *= 10
		}
	}
	return ours, theirs
}

// toStripe is an amount that a card is charged or refunded, in Stripe's unit. With three decimals,
// the last one must be zero.
func toStripe(amount ledger.Amount, currency string) (int64, error) {
	ours, theirs := ratio(currency)
	step := ours
	if money.Decimals(currency) == 3 {
		step = 10
	}
	if int64(amount)%step != 0 {
		return 0, fmt.Errorf("%w: Stripe takes %s in multiples of %d minor units", ErrAmount, currency, step)
	}
	return int64(amount) / ours * theirs, nil // a hundred times ledger.MaxAmount fits
}

// units converts Stripe's amounts to minor units of the ledger, and keeps the first failure.
type units struct{ err error }

func (u *units) of(amount int64, c stripe.Currency) ledger.Amount {
	ours, theirs := ratio(currency(c))
	whole, most := amount/theirs, int64(ledger.MaxAmount)/ours
	if amount%theirs == 0 && whole <= most && whole >= -most {
		return ledger.Amount(whole * ours)
	}
	if u.err == nil {
		u.err = fmt.Errorf("%w: Stripe's %d in %s is no whole number of minor units, or too large", ErrAmount, amount, currency(c))
	}
	return 0
}
