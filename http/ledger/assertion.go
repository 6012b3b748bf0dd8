package ledger

import (
	"cmp"
	"math"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
)

type assertion struct {
	Account string         `json:"account" validate:"required,max=200"`
	Balance *ledger.Amount `json:"balance" null:"strict,unless=atLeast atMost" doc:"That the account must have afterwards"`
	AtLeast *ledger.Amount `json:"atLeast" null:"strict,unless=balance" doc:"The lowest balance that it may have afterwards"`
	AtMost  *ledger.Amount `json:"atMost" null:"strict,unless=balance" doc:"The highest"`
}

// Check requires a balance or a bound, and refuses an upper bound that is below the lower one.
func (a *assertion) Check() *api.Violation {
	switch {
	case a.Balance == nil && a.AtLeast == nil && a.AtMost == nil:
		return &api.Violation{Field: "balance", Reason: "is required, unless atLeast or atMost is given"}
	case a.AtLeast != nil && a.AtMost != nil && *a.AtMost < *a.AtLeast:
		return &api.Violation{Field: "atMost", Reason: "must not be below atLeast"}
	}
	return nil
}

func (a *assertion) addTo(d *book.Draft) {
	if a.Balance != nil {
		d.Asserts = append(d.Asserts, book.Balance{Account: a.Account, Amount: *a.Balance})
	}
	if a.AtLeast != nil || a.AtMost != nil {
		lowest, highest := ledger.Amount(math.MinInt64), ledger.Amount(math.MaxInt64)
		d.Bounds = append(d.Bounds, book.Bound{Account: a.Account, AtLeast: *cmp.Or(a.AtLeast, &lowest), AtMost: *cmp.Or(a.AtMost, &highest)})
	}
}
