package ledger

import (
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/service/books"
	"coffer/store"
)

type holdsRequest struct {
	Account   string            `query:"account" validate:"max=200" doc:"On which the money is reserved"`
	Credit    string            `query:"credit" validate:"max=200" doc:"For which the money is reserved. With status=held, this lists what a seller will still get"`
	Status    ledger.HoldStatus `query:"status" validate:"omitempty,oneof=held captured released expired"`
	Reference string            `query:"reference" validate:"max=200"`
	ordered
	paging
}

// creditIn returns the id of the account that the filter credit names, or an empty id without that filter.
func (r *holdsRequest) creditIn(v *store.View, l book.Ledger) (store.ID, error) {
	if r.Credit == "" {
		return "", nil
	}
	account, err := find(v, l, "credit", r.Credit)
	switch {
	case err != nil:
		return "", err
	case !ledger.ListsHoldsByCredit(v):
		return "", ledger.ErrNotReady
	}
	return account.ID, nil
}

type holdList struct {
	Items []holdView `json:"items"`
	Next  api.Cursor `json:"nextCursor,omitzero"`
}

func (a *area) holds(c *api.Call, in holdsRequest) (out holdList, err error) {
	tags, err := a.wantedTags(c, books.OfHolds)
	if err != nil {
		return out, err
	}
	err = readHistory(c, func(v *store.View, l book.Ledger) error {
		want := book.HoldFilter{Ledger: l, Status: in.Status, Reference: in.Reference, Tags: tags, Order: in.order(), After: in.Cursor.Store()}
		if in.Account != "" {
			account, err := find(v, l, "account", in.Account)
			if err != nil {
				return err
			}
			want.Account = account.ID
		}
		credit, err := in.creditIn(v, l)
		if err != nil {
			return err
		}
		want.Credit = credit
		open := a.textsIn(v)
		out.Items, out.Next = page(c, in.paging, book.SearchHolds(v, want), storeCursor, func(h *ledger.Hold) (holdView, bool) {
			if h == nil {
				return holdView{}, false
			}
			return showStored(v, *h, open), true
		})
		return nil
	})
	return out, err
}
