package asset

import (
	"math/bits"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/settings"
	"coffer/store"
)

const dollar = 100 // cents

// Unrated is the value of what has no rate. It is above every limit, and no value is higher.
const Unrated = ledger.MaxAmount

// USD is what an amount counts for limits, in cents and rounded down.
func USD(r store.Reader, amount ledger.Amount, currency string) ledger.Amount {
	rates := settings.USDRates.Of(r)
	at := slices.IndexFunc(rates, func(f settings.Figure) bool { return f.Currency == currency })
	if at < 0 {
		return Unrated
	}
	scale := ten(money.Decimals(currency)+settings.FigureDecimals) / dollar
	high, low := bits.Mul64(uint64(amount), uint64(rates[at].Billionths))
	if high >= scale {
		return Unrated
	}
	cents, _ := bits.Div64(high, low, scale)
	return ledger.Amount(min(cents, uint64(Unrated)))
}

// People is how many have to agree on an amount, besides whoever asked.
func People(r store.Reader, amount ledger.Amount, currency string) (people int) {
	value := USD(r, amount, currency)
	for _, quorum := range settings.Approvals.Of(r) {
		if value >= ledger.Amount(quorum.From*dollar) {
			people = int(quorum.People)
		}
	}
	return people
}

// EscrowLimit is the highest value of one contract, in cents.
func EscrowLimit(r store.Reader, verified bool) ledger.Amount {
	bounds := settings.EscrowLimits.Of(r)
	if verified {
		return ledger.Amount(bounds.Verified * dollar)
	}
	return ledger.Amount(bounds.Unverified * dollar)
}

// OutLimit is the value that may leave in 24 hours, in cents: none before KYC.
func OutLimit(r store.Reader, verified bool) ledger.Amount {
	if !verified {
		return 0
	}
	return ledger.Amount(settings.OutLimit.Of(r) * dollar)
}

// Money is an amount with its currency.
type Money struct {
	Amount   ledger.Amount
	Currency string
}

// Opening is what a new customer gets, cut to minor units. Without the sandbox it is nothing.
func Opening(r store.Reader) (list []Money) {
	if !settings.Sandbox.Of(r) {
		return nil
	}
	for _, f := range settings.OpeningBalance.Of(r) {
		amount := ledger.Amount(uint64(f.Billionths) / ten(settings.FigureDecimals-money.Decimals(f.Currency)))
		if _, known := Find(f.Currency); known && amount > 0 {
			list = append(list, Money{min(amount, ledger.MaxAmount), f.Currency})
		}
	}
	return list
}

func ten(power int) uint64 {
	n := uint64(1)
	for range power {
		n *= 10
	}
	return n
}
