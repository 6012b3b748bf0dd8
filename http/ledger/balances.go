package ledger

import (
	"cmp"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/service/books"
	"coffer/store"
)

func (a *area) balanceRoutes() []api.Route {
	return []api.Route{api.Get("/balances", balances, api.Spec{
		Summary: "Add up accounts by currency and type", Operation: "getBalances",
		Description: "It is the sum of one moment, however many accounts it covers.", Rejections: books.Rejections,
	})}
}

type balancesRequest struct {
	branch
	Date string `query:"date" format:"date" doc:"Adds up the balances through this value date"`

	day ledger.Day
}

// Check validates the choice of accounts, and reads the date.
func (r *balancesRequest) Check() *api.Violation {
	return cmp.Or(r.branch.Check(), books.ReadDay("date", r.Date, &r.day))
}

type sumView struct {
	Currency string        `json:"currency"`
	Type     string        `json:"type" validate:"oneof=asset liability equity revenue expense"`
	Accounts int64         `json:"accounts" doc:"That exist today"`
	Balance  ledger.Amount `json:"balance" doc:"On the side on which the accounts grow"`
	Held     ledger.Amount `json:"held" doc:"Today, whatever date is asked for"`
}

type sumList struct {
	Items []sumView `json:"items"`
}

func (l *sumList) add(a *ledger.Account, balance ledger.Amount) error {
	group := sumView{Currency: a.Currency, Type: book.KindNames[a.Kind]}
	at, found := slices.BinarySearchFunc(l.Items, group, func(x, y sumView) int {
		return cmp.Or(cmp.Compare(x.Currency, y.Currency), cmp.Compare(x.Type, y.Type))
	})
	if !found {
		l.Items = slices.Insert(l.Items, at, group)
	}
	sum := &l.Items[at]
	var errBalance, errHeld error
	sum.Accounts++
	sum.Balance, errBalance = sum.Balance.Plus(balance)
	sum.Held, errHeld = sum.Held.Plus(a.Pending)
	if errBalance != nil || errHeld != nil {
		return ledger.ErrTooLarge
	}
	return nil
}

// balances adds up the accounts in a single view, unlike a report, because held amounts cannot be reconstructed
// for an earlier moment. The view stays open only until the sum is complete or the client stops waiting.
func balances(c *api.Call, in balancesRequest) (out sumList, err error) {
	err = readHistory(c, func(v *store.View, l book.Ledger) error {
		out.Items = []sumView{}
		for _, a := range in.accounts(store.Ascending, v, l, nil) {
			debits, credits := a.Debits, a.Credits
			if in.day != 0 {
				debits, credits = a.Through(v, in.day)
			}
			if err := cmp.Or(out.add(&a, a.Signed(credits-debits)), c.Context.Err()); err != nil {
				return err
			}
		}
		return nil
	})
	return out, err
}
