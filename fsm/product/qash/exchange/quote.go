package exchange

import (
	"math/big"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/settings"
	"coffer/store"
)

// peso is the one currency with a rate.
const peso = "COP"

// traded are the peso, and dollars that change one for one.
var traded = map[string]bool{peso: true, "USD": true, "USDC": true}

// Lifetime is how long a quote holds.
const Lifetime = 30 * store.Second

// PriceDecimals is how many decimals the price of a quote has.
const PriceDecimals = 12

// Quote is an offer to exchange. State does not hold it: the door signs it.
type Quote struct {
	From      string        `cbor:"1,keyasint"` // currency
	To        string        `cbor:"2,keyasint"`
	Sold      ledger.Amount `cbor:"3,keyasint"` // by the customer, in From
	Bought    ledger.Amount `cbor:"4,keyasint"`
	Price     int64         `cbor:"5,keyasint"` // whole To for one whole From, with PriceDecimals
	ExpiresAt store.Time    `cbor:"6,keyasint"`
}

// Rejections of quotes, and all that Offer answers.
var (
	ErrSameCurrency = fsm.Reject(fsm.Invalid, "same_currency")
	ErrTooSmall     = fsm.Reject(fsm.Invalid, "amount_too_small")
	ErrNoRate       = fsm.Reject(fsm.Unavailable, "rate_unavailable")

	OfferRejections = fsm.Rejections{ErrSameCurrency, ErrTooSmall, ErrNoRate, ledger.ErrTooLarge}
)

// Offer quotes an amount at a time. The price is cut to 8 decimals, below 1 to 12, and
// what is bought is cut to minor units: every remainder is the operator's.
func Offer(r store.Reader, from, to string, sold ledger.Amount, now store.Time) (Quote, error) {
	if from == to {
		return Quote{}, ErrSameCurrency
	}
	price, ok := priceOf(r, from, to, DayOf(now))
	if !ok || !traded[from] || !traded[to] {
		return Quote{}, ErrNoRate
	}
	bought := new(big.Int).Mul(big.NewInt(int64(sold)), big.NewInt(price))
	bought.Quo(bought, ten(PriceDecimals+money.Decimals(from)-money.Decimals(to)))
	switch {
	case bought.Sign() <= 0:
		return Quote{}, ErrTooSmall
	case bought.Cmp(big.NewInt(int64(ledger.MaxAmount))) > 0:
		return Quote{}, ledger.ErrTooLarge
	}
	return Quote{From: from, To: to, Sold: sold, Bought: ledger.Amount(bought.Int64()), Price: price, ExpiresAt: now.Add(Lifetime)}, nil
}

// priceOf is the reference rate less the spread. Both have four decimals, so their
// product has eight.
func priceOf(r store.Reader, from, to string, day Day) (price int64, ok bool) {
	const whole, decimals = 10_000, 8
	if from != peso && to != peso {
		return ten(PriceDecimals).Int64(), true
	}
	rate, ok := RateOn(r, day)
	if !ok {
		return 0, false
	}
	spread := settings.QashSpread.Of(r)
	if to == peso {
		return rate * (whole - spread) * ten(PriceDecimals-decimals).Int64(), true
	}
	return new(big.Int).Quo(ten(PriceDecimals+decimals), big.NewInt(rate*(whole+spread))).Int64(), true
}

func ten(power int) *big.Int { return new(big.Int).Exp(big.NewInt(10), big.NewInt(int64(power)), nil) }
