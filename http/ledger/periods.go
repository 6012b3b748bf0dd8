package ledger

import (
	"net/http"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/service/books"
	"coffer/ledgerchain"
	"coffer/store"
)

func (a *area) periodRoutes() []api.Route {
	return []api.Route{
		api.Post("/periods", a.closePeriod, api.Spec{
			Summary: "Close the books through a day that is over", Operation: "closePeriod", Scope: book.Close, Status: http.StatusCreated, Follows: true,
			Description: "From then on nothing is dated on or before that day. It waits up to ten seconds for the root of the closing balances.",
			Rejections:  fsm.Rejections{book.ErrFuture, book.ErrPeriodClosed, ledger.ErrNotReady, approval.ErrPending},
		}),
		api.Get("/periods", periods, api.Spec{Summary: "List the closings, oldest first", Operation: "listPeriods"}),
		api.Get("/accounts/{name}/proof", a.proof, api.Spec{
			Summary: "Get the proof of a closing balance, for coffer verify balance", Operation: "getBalanceProof", Follows: true,
			Description: "It waits up to ten seconds for a signed checkpoint.", Rejections: books.ProofRejections,
		}),
	}
}

// closeRequest wraps books.Closing only to give the request's schema its name in the OpenAPI document.
type closeRequest struct{ books.Closing }

func (a *area) closePeriod(c *api.Call, in closeRequest) (books.PeriodView, error) {
	// A local read is enough: authentication has found the key on this node, and the ledger of a key never changes.
	v := a.Latest()
	l, known := book.OfKey(v, store.ID(c.Actor().ID))
	if v.Close(); !known {
		return books.PeriodView{}, identity.ErrInvalidKey
	}
	return books.Close(c, a.Services, l, in.Day())
}

type periodList struct {
	Items []books.PeriodView `json:"items"`
	Next  api.Cursor         `json:"nextCursor,omitzero"`
}

func periods(c *api.Call, in paging) (out periodList, err error) {
	err = read(c, func(v *store.View, l book.Ledger) error {
		out.Items, out.Next = page(c, in, book.Periods(v, l.Name, in.Cursor.Store()), storeCursor, func(p book.Period) (books.PeriodView, bool) {
			return books.ShowPeriod(&p), true
		})
		return nil
	})
	return out, err
}

type proofRequest struct {
	named
	books.ProofQuery
}

func (a *area) proof(c *api.Call, in proofRequest) (proof ledgerchain.BalanceProof, err error) {
	var name string
	err = read(c, func(_ *store.View, l book.Ledger) error {
		name = l.Name
		return nil
	})
	if err != nil {
		return proof, err
	}
	return a.prover.Balance(c, name, in.Name, in.Day(), in.Witnesses)
}
