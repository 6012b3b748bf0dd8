package ledger

import (
	"iter"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/service/books"
	"coffer/store"
)

// branch chooses accounts by their names.
type branch struct {
	Prefix string `query:"prefix" validate:"max=200" doc:"With which names begin, such as customers:"`
	Under  string `query:"under" validate:"max=200" doc:"The account of this name and those below it. Unlike a prefix, customers:ann covers customers:ann:bonus but not customers:anna"`
}

// Check accepts only one of the two filters.
func (b *branch) Check() *api.Violation {
	if b.Prefix != "" && b.Under != "" {
		return &api.Violation{Field: "under", Reason: "cannot be sent together with prefix"}
	}
	b.Under = strings.TrimSuffix(b.Under, ":")
	return nil
}

func (b *branch) accounts(order store.Order, v *store.View, l book.Ledger, after store.Cursor) iter.Seq2[store.Cursor, ledger.Account] {
	if b.Under != "" {
		return ledger.AccountsUnder(order, v, l.Name, b.Under, after)
	}
	return ledger.AccountsIn(order, v, l.Name, b.Prefix, after)
}

func (b *branch) covers(name string) bool {
	if b.Under != "" {
		return strings.HasPrefix(name+":", b.Under+":")
	}
	return strings.HasPrefix(name, b.Prefix)
}

type accountsRequest struct {
	branch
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
		rows := in.accounts(in.order(), v, l, in.Cursor.Store())
		if len(tags) > 0 {
			rows = book.Tagged(in.order(), v, l.Name, tags, in.Cursor.Store())
		}
		open := a.textsIn(v)
		out.Items, out.Next = page(c, in.paging, rows, storeCursor, func(row ledger.Account) (accountView, bool) {
			if !in.fits(&row) {
				return accountView{}, false
			}
			view := showAccountNow(v, row, open)
			return view, in.covers(view.Name)
		})
		return nil
	})
	return out, err
}
