package wallet

import (
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/http/api"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

// Reference names the business that a transaction belongs to.
type Reference struct {
	Type string   `json:"type" validate:"oneof=escrow deposit withdrawal payout entry"`
	ID   store.ID `json:"id"`
}

// Side is "credit" for what an account gets, and "debit" for what it gives.
func Side(net ledger.Amount) string {
	if net < 0 {
		return "debit"
	}
	return "credit"
}

type movement struct {
	ID          store.ID   `json:"tx_id"`
	Type        funds.Type `json:"type"`
	Direction   string     `json:"direction" validate:"oneof=credit debit"`
	Amount      string     `json:"amount" doc:"What this wallet got or gave"`
	Currency    string     `json:"currency"`
	Reference   Reference  `json:"reference"`
	Description *string    `json:"description"`
	CreatedAt   api.Time   `json:"created_at" doc:"When the money moved"`
}

func (a *area) activity(c *api.Call, in listRequest) (out wire.List[movement], err error) {
	err = c.Read(func(v *store.View) error {
		user, err := in.customer(v, c.Actor())
		if err != nil {
			return err
		}
		people := a.Personal.In(v)
		page, next, err := funds.Activity(v, user, in.Cursor.Store(), in.Size())
		for _, m := range page {
			t := &m.Transaction
			out.Items = append(out.Items, movement{
				t.ID, t.Type, Side(m.Net), wire.Format(m.Net, t.Currency), t.Currency, Reference(t.Reference), wire.Text(people.Text(t.Description)), api.Time(m.At),
			})
		}
		out.Next = wire.Text(next.String())
		return err
	})
	return out, err
}
