package account_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/store"
)

func TestNumbersAreThoseOfTheContract(t *testing.T) {
	f := newFixture(t)
	f.Equal(account.WithLuhn("111111001234567"), "1111110012345675")
	f.Equal(account.WithLuhn(f.own.Digits[:13]), f.own.Digits)
	f.Set("VAULTSPAY_IBAN_BANK_CODE", "999")
	f.Read(func(v *store.View) {
		f.Equal((&account.Account{Digits: "00000000000001"}).IBAN(v), "AE879990000000000000001")
		found, _ := account.ByIBAN(v, f.own.IBAN(v))
		_, elsewhere := account.ByIBAN(v, "AE2203000"+f.own.Digits)
		f.Equal([]any{found, elsewhere}, []any{f.own, false})
	})
}

func refusal[In, Out any](c fsm.Command[In, Out], with *fsm.Rejection, prepare func(*bank.App, account.Account) In) bank.Refusal {
	return bank.On(c.Name, with.Code, func(b *bank.Bank) error {
		app := b.NewApp()
		return bank.Submit(b, c, prepare(app, app.Account(b.Holder("lina").Number, "AED")))
	})
}

func TestEveryRejectionIsReached(t *testing.T) {
	another := func(a account.Account) account.Open { return account.Open{Holder: a.Holder, Currency: "USD"} }
	closing := func(a account.Account) account.Update {
		return account.Update{Account: a.Number, Status: account.Closed}
	}
	bank.CheckRefusals(t, "account.", []bank.Refusal{
		bank.AwaitingStaff(account.UpdateAccount, func(app *bank.App) account.Update {
			return account.Update{Account: app.Account(app.Own, "AED").Number, SetCredit: true, CreditLimit: 1}
		}),
		refusal(account.OpenAccount, holder.ErrNoHolder, func(b *bank.App, a account.Account) account.Open { b.NewApp(); return another(a) }),
		refusal(account.OpenAccount, holder.ErrNotActive, func(b *bank.App, a account.Account) account.Open {
			fsmtest.Must(b.Machine, holder.Update, holder.Change{Holder: a.Holder, Status: holder.Blocked})
			return another(a)
		}),
		refusal(account.OpenAccount, account.ErrCurrency, func(_ *bank.App, a account.Account) account.Open {
			return account.Open{Holder: a.Holder, Currency: "JPY"}
		}),
		refusal(account.OpenAccount, account.ErrTooMany, func(b *bank.App, a account.Account) account.Open {
			for range 19 {
				b.Account(a.Holder, "EUR")
			}
			return another(a)
		}),
		refusal(account.UpdateAccount, account.ErrNotFound, func(b *bank.App, a account.Account) account.Update { b.NewApp(); return closing(a) }),
		refusal(account.UpdateAccount, account.ErrNotEmpty, func(b *bank.App, a account.Account) account.Update {
			b.Lend(a.Number, 1)
			fsmtest.Must(b.Machine, take, step{Account: a.Number, Hold: 1})
			return closing(a)
		}),
		refusal(account.UpdateAccount, account.ErrHolderGone, func(b *bank.App, a account.Account) account.Update {
			fsmtest.Must(b.Machine, account.UpdateAccount, closing(a))
			fsmtest.Must(b.Machine, holder.Delete, holder.Deletion{Holder: a.Holder})
			return account.Update{Account: a.Number, Status: account.Active}
		}),
		refusal(account.UpdateAccount, identity.ErrScopeMissing, func(b *bank.App, a account.Account) account.Update {
			b.As(b.NewPartner().Server)
			return account.Update{Account: a.Number, SetCredit: true}
		}),
		refusal(account.CloseDays, fsm.ErrNotPermitted, func(*bank.App, account.Account) fsm.Nothing { return fsm.Nothing{} }),
	}, fsm.Module{Name: "test", Commands: []fsm.Handler{fsm.Handle(take, takeStep)}})
}
