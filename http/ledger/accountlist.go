package ledger

import (
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/service/books"
	"coffer/store"
)

type accountsRequest struct {
	Prefix   string      `query:"prefix" validate:"max=200" doc:"With which names begin, such as customers:"`
	Status   string      `query:"status" validate:"omitempty,oneof=open frozen closed"`
	Type     string      `query:"type" validate:"omitempty,oneof=asset liability equity revenue expense"`
	Currency string      `query:"currency" validate:"max=16"`
	AtLeast  api.Integer `query:"balance.gte" doc:"The lowest balance"`
	AtMost   api.Integer `query:"balance.lte" doc:"The highest balance"`
	ordered
	paging
}

func (r *accountsRequest) fits(a *ledger.Account) bool {
	balance := int64(a.Signed(a.Balance()))
	switch {
	case a.ID == "",
		r.Status != "" && book.StatusOf(a) != r.Status,
		r.Type != "" && book.KindNames[a.Kind] != r.Type,
		r.Currency != "" && a.Currency != r.Currency,
		r.AtLeast.Set && balance < r.AtLeast.Value,
		r.AtMost.Set && balance > r.AtMost.Value:
		return false
	}
	return true
}

type accountList struct {
	Items []accountView `json:"items"`
	Next  api.Cursor    `json:"nextCursor,omitzero"`
}

func (a *area) accounts(c *api.Call, in accountsRequest) (out accountList, err error) {
	tags, err := a.wantedTags(c, books.OfAccounts)
	if err != nil {
		return out, err
	}
	err = readHistory(c, func(v *store.View, l book.Ledger) error {
		rows := ledger.AccountsIn(in.order(), v, l.Name, in.Prefix, in.Cursor.Store())
		if len(tags) > 0 {
			rows = book.Tagged(in.order(), v, l.Name, tags, in.Cursor.Store())
		}
		open := a.textsIn(v)
		out.Items, out.Next = page(c, in.paging, rows, storeCursor, func(row ledger.Account) (accountView, bool) {
			if !in.fits(&row) {
				return accountView{}, false
			}
			described := book.Describe(v, row)
			return showAccount(&described, open(described.Texts)), strings.HasPrefix(described.Name, in.Prefix)
		})
		return nil
	})
	return out, err
}
