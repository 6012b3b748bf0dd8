// Package accounts serves accounts, their ledgers, transactions and the settlement of a day
// (contract, sections 6 and 8).
package accounts

import (
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/http/api"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

type area struct{ api.Services }

var words = wire.Words{
	holder.ErrNoHolder:    wire.Unknown("userId"),
	holder.ErrNotActive:   wire.UserNotActive,
	account.ErrNotFound:   wire.ResourceNotFound,
	account.ErrCurrency:   wire.CurrencyNotSupported,
	account.ErrTooMany:    wire.InvalidState.At("userId", "already has the maximum of 20 accounts"),
	account.ErrNotEmpty:   wire.InvalidState.At("status", "the account still has a balance or a hold; empty it before you close it"),
	account.ErrHolderGone: wire.InvalidState,
}

// New makes the areas.
func New(s api.Services) []api.Area {
	a := &area{s}
	history := wire.Area("transactions", "/tme/api/v1", "Transactions", words, a.transactionRoutes(), settlementRoutes())
	history.Events = describedEvents
	history.Tellers = map[string]api.Teller{account.ReadyEvent: tellReady}
	return []api.Area{wire.Area("accounts", "/be/api/v1", "Accounts", words, currencyRoutes(), a.accountRoutes(), a.ledgerRoutes()), history}
}

// reading makes a handler of a function of one view.
func reading[In, Out any](answer func(*api.Call, *store.View, In) (Out, error)) func(*api.Call, In) (Out, error) {
	return func(c *api.Call, in In) (out Out, err error) {
		err = c.Read(func(v *store.View) (err error) {
			out, err = answer(c, v, in)
			return err
		})
		return out, err
	}
}

// unknown refuses an id of a query that names nothing.
func unknown(field string) error { return api.Invalid(field, "does not exist") }

// fits tells that a filter is absent, or has the value.
func fits[T comparable](filter, value T) bool {
	var absent T
	return filter == absent || filter == value
}
