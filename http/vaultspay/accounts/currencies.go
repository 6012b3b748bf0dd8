package accounts

import (
	"slices"

	"coffer/fsm/money"
	"coffer/fsm/product/vaultspay/account"
	"coffer/http/api"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

func currencyRoutes() []api.Route {
	return []api.Route{api.Get("/currencies", reading(currencies), api.Spec{Summary: "Currencies that accounts may have", Scope: wire.Read})}
}

// Currency is one that accounts may have.
type Currency struct {
	ID       int    `json:"id"`
	Name     string `json:"name"`
	Code     string `json:"code"`
	Numeric  string `json:"isoCode" doc:"The three digits of ISO 4217"`
	Decimals int    `json:"decimalPoint"`
	Type     string `json:"type"`
	Symbol   string `json:"symbol"`
	Offered  bool   `json:"status"`
}

var currencyNames = map[string]struct{ name, symbol string }{
	"USD": {"US Dollar", "$"}, "AED": {"UAE Dirham", "د.إ"},
	"EUR": {"Euro", "€"}, "GBP": {"Pound Sterling", "£"},
	"SAR": {"Saudi Riyal", "ر.س"},
	"PKR": {"Pakistan Rupee", "₨"}, "INR": {"Indian Rupee", "₹"}, "KZT": {"Tenge", "₸"},
}

// CurrencyOf describes one of account.Currencies.
func CurrencyOf(code string) Currency {
	n := currencyNames[code]
	return Currency{slices.Index(account.Currencies, code) + 1, n.name, code, money.Of(code).Numeric, money.Decimals(code), "FIAT", n.symbol, true}
}

func currencies(*api.Call, *store.View, wire.Unpaged) (list []Currency, err error) {
	for _, code := range account.Currencies {
		list = append(list, CurrencyOf(code))
	}
	return list, nil
}
