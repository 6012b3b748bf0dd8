package bank

import (
	"strconv"

	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/transfer"
	"coffer/store"
)

// Account opens an empty one for a holder.
func (a *App) Account(holder uint64, currency string) account.Account {
	a.Helper()
	return By(a.Bank, a.Server, account.OpenAccount, account.Open{Holder: holder, Currency: currency}).Account
}

// Funds is the money of an account.
func (a *App) Funds(number uint64) (funds account.Funds) {
	a.Read(func(v *store.View) {
		found, _ := account.Get(v, a.Server.Tenant, number)
		funds = found.Funds(v)
	})
	return funds
}

// Lend sets the credit limit of an account.
func (a *App) Lend(number uint64, limit ledger.Amount) {
	a.Helper()
	By(a.Bank, a.Server, account.UpdateAccount, account.Update{Account: number, SetCredit: true, CreditLimit: limit})
}

// Fund puts money of the sandbox into an account.
func (a *App) Fund(number uint64, amount ledger.Amount) transfer.Funded {
	a.Helper()
	return By(a.Bank, a.Server, transfer.FundSandbox, transfer.Funding{Account: number, Amount: amount, Reference: strconv.Itoa(len(a.History()))})
}
