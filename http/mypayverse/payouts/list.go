package payouts

import (
	"cmp"
	"time"

	"coffer/fsm"
	"coffer/fsm/custody/hotwallet"
	"coffer/fsm/custody/treasury"
	"coffer/fsm/identity/access"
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

// span returns the first and the last microsecond of a day, or of a millisecond as answers
// show them. Without a text both are zero, else never.
func span(field, text string) (first, last store.Time, err error) {
	if text == "" {
		return 0, 0, nil
	}
	length := time.Millisecond
	if len(text) == len(time.DateOnly) {
		text, length = text+"T00:00:00Z", 24*time.Hour
	}
	if first, err = binding.ParseTime(text); err != nil {
		return 0, 0, api.Invalid(field, "must be a date or a timestamp")
	}
	return max(1, first), max(1, first.Add(length.Microseconds()-1)), nil
}

func list(c *api.Call, in listRequest) (out wire.Reply[transactionPage], err error) {
	customer, idErr := in.Optional(c, in.CustomerID)
	from, _, fromErr := span("fromDate", in.From)
	_, to, toErr := span("toDate", in.To)
	if err := cmp.Or(idErr, fromErr, toErr); err != nil {
		return out, err
	}
	err = c.Read(func(v *store.View) error {
		f, wanted := treasury.Visible(v, c.Actor(), customer), in.Of(0)
		f.User, f.Status, f.From, f.To = in.User, in.Status, from, to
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
