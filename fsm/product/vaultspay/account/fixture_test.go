package account_test

import (
	"cmp"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/store"
)

// step is what a product domain does with a transaction in one command.
type step struct {
	Account     uint64           `cbor:"1,keyasint"`
	Transaction uint64           `cbor:"2,keyasint"` // zero begins a purchase
	Hold        ledger.Amount    `cbor:"3,keyasint"`
	Movement    account.Movement `cbor:"4,keyasint"`
	Amount      ledger.Amount    `cbor:"5,keyasint"`
	Charges     ledger.Amount    `cbor:"6,keyasint"`
	To          uint64           `cbor:"7,keyasint"`
	Count       ledger.Amount    `cbor:"8,keyasint"`
	Reference   string           `cbor:"9,keyasint"`
}

var (
	errLimit = fsm.Reject(fsm.Limited, "limit")
	take     = fsm.Command[step, account.Transaction]{Name: "test.step/1", Rejects: fsm.Rejections{ledger.ErrInsufficient, errLimit, account.ErrReference}}
	choose   = fsm.Command[account.Limit, fsm.Nothing]{Name: "test.choose/1"}
	card     = account.OfCard(1)
)

const messages account.References[account.Transaction] = "test"

func takeStep(ctx *fsm.Context, c step) (account.Transaction, error) {
	tenant := ctx.Actor.Tenant
	if first, used, err := messages.Recall(ctx, tenant, c.Reference, string(c.Movement)); used {
		return first, err
	}
	t, begun := account.TransactionOf(ctx, tenant, c.Transaction)
	if !begun {
		a, _ := account.Get(ctx, tenant, c.Account)
		if l, exceeded := account.Exceeded(ctx, card, account.Purchase, a.Currency, c.Count); exceeded {
			return t, errLimit.With(fsm.Text("slug", l.Slug("X")))
		}
		t = account.Begin(ctx, &a, account.Purchase)
	}
	t.Amount = c.Amount
	t.Count(ctx, card, c.Count)
	err := t.Hold(ctx, c.Hold)
	if to, ok := account.Get(ctx, tenant, c.To); ok {
		err = cmp.Or(err, t.Send(ctx, &to, false))
	} else {
		err = cmp.Or(err, t.Post(ctx, account.Posting{Movement: c.Movement, Amount: c.Amount, Charges: c.Charges}))
	}
	t.Save(ctx)
	messages.Keep(ctx, tenant, c.Reference, string(c.Movement), t)
	return t, err
}

// fixture is an app whose holder has an account with 1000 fils, on the first of a month at noon.
type fixture struct {
	*bank.App
	own account.Account
}

func newFixture(t *testing.T) *fixture {
	b := bank.New(t, fsmtest.Options{}, fsm.Module{Name: "test", Commands: []fsm.Handler{
		fsm.Handle(take, takeStep),
		fsm.Handle(choose, func(ctx *fsm.Context, l account.Limit) (fsm.Nothing, error) {
			account.Choose(ctx, card, l)
			return fsm.Nothing{}, nil
		}),
	}})
	today := b.Clock.Day().Std()
	b.Advance(int64(store.TimeOf(today.AddDate(0, 1, 1-today.Day()))-b.Clock) + 12*store.Hour)
	f := &fixture{App: b.NewApp()}
	f.own = f.Account(f.Holder("lina").Number, "AED")
	f.do(step{Movement: account.Deposited, Amount: 1000})
	return f
}

func (f *fixture) do(s step) account.Transaction {
	f.Helper()
	s.Account = cmp.Or(s.Account, f.own.Number)
	return fsmtest.Must(f.Machine, take, s)
}

func (f *fixture) refuses(s step, with *fsm.Rejection) *fsm.Rejection {
	f.Helper()
	s.Account = f.own.Number
	return fsmtest.Rejects(f.Machine, take, s, with)
}

func (f *fixture) alarms() (kinds []string) {
	f.Read(func(v *store.View) {
		for _, a := range fsm.Alarms(v) {
			kinds = append(kinds, a.Kind)
		}
	})
	return kinds
}
