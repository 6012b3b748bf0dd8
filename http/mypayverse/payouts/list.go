package payouts

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/mypayverse/wire"
	"coffer/store"
)

func listRoutes() []api.Route {
	return []api.Route{
		api.Get("/transactions", list, api.Spec{Summary: "Transactions of the caller's customers, newest first", Rejections: fsm.Rejections{wire.ErrTwoCustomers}}),
		api.Get("/transactions/{id}", get, api.Spec{Summary: "One transaction", NotFound: hotwallet.ErrNoTransaction}),
	}
}

type listRequest struct {
	CustomerID string           `query:"customerId"`
	User       string           `query:"userId" validate:"max=128"`
	Status     hotwallet.Status `query:"status" validate:"omitempty,oneof=WAITING_APPROVAL PENDING COMPLETED REJECTED CANCELLED"`
	From       string           `query:"fromDate" doc:"Inclusive; a bare date means its whole UTC day"`
	To         string           `query:"toDate" doc:"Likewise"`
	wire.Paging
	wire.CustomerHeader
}

type transactionPage struct {
	Transactions []wire.Transaction `json:"transactions"`
	wire.Page
}

// bound reads one end of the range. Its parameter is a plain string in the document.
func bound(field, text string) (api.Bound, error) {
	b, err := binding.ParseBound(text)
	if err != nil {
		return b, api.Invalid(field, "must be a date or a timestamp")
	}
	return b, nil
}

func list(c *api.Call, in listRequest) (out wire.Reply[transactionPage], err error) {
	customer, idErr := in.Optional(c, in.CustomerID)
	from, fromErr := bound("fromDate", in.From)
	to, toErr := bound("toDate", in.To)
	if err := cmp.Or(idErr, fromErr, toErr); err != nil {
		return out, err
	}
	err = c.Read(func(v *store.View) error {
		f, wanted := treasury.Visible(v, c.Actor(), customer), in.Of(0)
		f.User, f.Status, f.From, f.To = in.User, in.Status, from.First(api.UTC), to.Last(api.UTC)
		page, total := hotwallet.List(v, f, wanted.Skipped(), wanted.Limit)
		c.Examined(min(total, wanted.Skipped()))
		out = wire.Say("Transactions fetched", transactionPage{wire.Transactions(v, page), in.Of(total)})
		return nil
	})
	return out, err
}

type named struct {
	ID store.ID `path:"id" validate:"max=128"`
}

func get(c *api.Call, in named) (out reply, err error) {
	err = c.Read(func(v *store.View) error {
		found, t, err := treasury.Find(v, c.Actor(), treasury.Subject{ID: in.ID}, access.Read)
		out = wire.Found(wire.TransactionOf(found.Show(t)))
		return err
	})
	return out, err
}
