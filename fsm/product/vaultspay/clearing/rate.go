package clearing

import (
	"math/big"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/settings"
	"coffer/store"
)

const rateDecimals = 8

// scale is a * b / c rounded half up, of positive numbers. It is at least 1: nothing is free.
func scale(a, b, c ledger.Amount) (ledger.Amount, error) {
	n := big.NewInt(int64(a))
	n.Mul(n, big.NewInt(int64(b))).Add(n, big.NewInt(int64(c/2))).Quo(n, big.NewInt(int64(c)))
	if !n.IsInt64() || n.Int64() > int64(ledger.MaxAmount) {
		return 0, ledger.ErrTooLarge
	}
	return max(1, ledger.Amount(n.Int64())), nil
}

// parity is the rate, without its point, at which one minor unit buys one of another currency.
func parity(from, to string) ledger.Amount {
	rate := ledger.Amount(1)
	for range rateDecimals + money.CardDecimals(from) - money.CardDecimals(to) {
		rate *= 10
	}
	return rate
}

// convert applies a rate; an empty one is account.ErrCurrency.
func convert(m account.Money, to, rate string) (ledger.Amount, error) {
	units, ok := money.ParseDecimal(rate, rateDecimals)
	if !ok {
		return 0, account.ErrCurrency
	}
	return scale(m.Amount, ledger.Amount(units), parity(m.Currency, to))
}

// quote bills a merchant's money as the network has, else by settings. The rate is empty for 1.
func quote(r store.Reader, m account.Money, to string, byNetwork ledger.Amount) (billed ledger.Amount, rate string, err error) {
	switch {
	case m.Currency == to && (byNetwork == 0 || byNetwork == m.Amount):
		return m.Amount, "", nil
	case byNetwork > 0:
		units, err := scale(byNetwork, parity(m.Currency, to), m.Amount)
		return byNetwork, strings.TrimSuffix(strings.TrimRight(money.FormatDecimal(int64(units), rateDecimals), "0"), "."), err
	}
	rate = settings.CardRates.Of(r)[m.Currency+"/"+to]
	billed, err = convert(m, to, rate)
	return billed, rate, err
}

// describe fills a new record from its message, and fixes its rate.
func (p *payment) describe(r store.Reader, m *Message) (err error) {
	c := &p.Card
	p.Reference, c.Merchant, c.Original, c.Asked.Original = m.Reference, m.Merchant.Sealed, m.Money, m.Money.Amount
	if !p.listed() {
		return nil
	}
	c.Foreign, c.NetworkRate = m.Merchant.abroad(r) || m.Money.Currency != p.Currency, m.Billed > 0
	c.Asked.Billed, c.Rate, err = quote(r, m.Money, p.Currency, m.Billed)
	return err
}

// price is what a later message is worth in the currencies of the payment. Unless the
// network bills it, it has the rate of the authorization.
func (p *payment) price(r store.Reader, m *Message) (part account.Part, err error) {
	c := &p.Card
	switch {
	case p.billsAtRate(m):
		return p.atRate(m.Money.Amount)
	case m.Money.Currency == c.Original.Currency:
		return account.Part{Original: m.Money.Amount, Billed: m.Billed}, nil
	}
	if part.Billed, _, err = quote(r, m.Money, p.Currency, m.Billed); err != nil {
		return part, err
	}
	return p.worth(part.Billed)
}

func (p *payment) billsAtRate(m *Message) bool {
	return m.Billed == 0 && m.Money.Currency == p.Card.Original.Currency
}

// worth is the part of the payment that an amount in the currency of the account pays for.
func (p *payment) worth(billed ledger.Amount) (part account.Part, err error) {
	if part.Billed = billed; billed > 0 {
		part.Original, err = scale(billed, p.Card.Asked.Original, p.Card.Asked.Billed)
	}
	return part, err
}

// atRate bills an amount of the merchant at the rate of the authorization.
func (p *payment) atRate(amount ledger.Amount) (part account.Part, err error) {
	c := &p.Card
	switch part.Original = amount; {
	case c.Rate == "", amount == 0:
		part.Billed = part.Original
	case c.NetworkRate:
		part.Billed, err = scale(part.Original, c.Asked.Billed, c.Asked.Original)
	default:
		part.Billed, err = convert(p.original(part), p.Currency, c.Rate)
	}
	return part, err
}
