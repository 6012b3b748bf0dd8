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
	Status    ledger.HoldStatus `query:"status" validate:"omitempty,oneof=held captured released expired"`
	Reference string            `query:"reference" validate:"max=200"`
	ordered
	paging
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
