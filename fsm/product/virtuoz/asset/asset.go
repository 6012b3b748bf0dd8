// Package asset knows the currencies of VirtuOZ, what they are worth for limits, and the
// limits. It has no state beside the settings.
package asset

import (
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
)

// Asset is a currency. Those of banks have no networks.
type Asset struct {
	Code     string
	Networks []string
}

// All lists the currencies in the order in which answers show them.
var All = []Asset{
	{Code: "USD"}, {Code: "EUR"}, {Code: "GBP"}, {Code: "CHF"}, {Code: "TRY"}, {Code: "AED"}, {Code: "KZT"}, {Code: "SGD"},
	{Code: "HKD"}, {Code: "CAD"}, {Code: "AUD"}, {Code: "JPY"}, {Code: "KRW"}, {Code: "KWD"}, {Code: "BHD"},
	{"BTC", []string{"bitcoin"}}, {"ETH", []string{"ethereum"}},
	{"USDC", []string{"ethereum"}}, {"USDT", []string{"ethereum", "tron"}}, {"TRX", []string{"tron"}},
}

// Find returns the currency of a code in upper case.
func Find(code string) (Asset, bool) {
	at := slices.IndexFunc(All, func(a Asset) bool { return a.Code == code })
	if at < 0 {
		return Asset{}, false
	}
	return All[at], true
}

// Crypto tells that it moves on chains, not between banks.
func (a Asset) Crypto() bool { return len(a.Networks) > 0 }

// Format writes an amount with all decimals of its currency, and no sign.
func Format(amount ledger.Amount, currency string) string {
	return money.Format(max(amount, -amount), currency)
}
