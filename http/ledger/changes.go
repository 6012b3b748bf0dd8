package ledger

import (
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/service/books/changes"
	"coffer/store"
)

func (a *area) changeRoutes() []api.Route {
	return []api.Route{api.Get("/changes", a.changes, api.Spec{
		Summary: "List the versions of accounts and transactions in the order of booking", Operation: "listChanges",
		Description: "coffer ledger export reads this. A cursor stays valid for good, unless a restore cuts off the last change that it covers.",
		Rejections:  changes.Rejections,
	})}
}

func (a *area) changes(c *api.Call, in changes.Query) (out changes.Page, err error) {
	err = read(c, func(v *store.View, l book.Ledger) (err error) {
		out, err = changes.Read(v, a.Personal, l, in)
		return err
	})
	c.Examined(len(out.Accounts) + len(out.Transactions) + len(out.Holds) + len(out.Limits))
	return out, err
}
