package accounts

import (
	"fmt"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/vaultspay/account"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

func TestTheFileOfADayHasItsOwnLinesOnly(t *testing.T) {
	app := bank.New(t, fsmtest.Options{}).NewApp()
	a := app.Account(app.Holder("lina").Number, "AED")
	app.Fund(a.Number, 100)
	app.Advance(store.Day)
	app.Fund(a.Number, 200)
	app.Advance(store.Day)
	app.Fund(a.Number, 300)
	app.Read(func(v *store.View) {
		deposit, _ := account.TransactionOf(v, a.Tenant, 2)
		day := account.DayOf(v, a.Tenant, deposit.At.Day())
		first, last := day.Part(1)
		app.Equal(string(settlementFile(v, a.Tenant, first, last)),
			"postedAt,movement,amount,currencyCode,accountId,userId,transactionId,cardId,merchantAmount,merchantCurrency,reference\n"+
				fmt.Sprintf("%s,DEPOSIT,200,AED,%d,%d,%s,,,,%s\n", wire.Time(deposit.At), a.Number, a.Holder, deposit.UUID(), deposit.Reference))
	})
}
