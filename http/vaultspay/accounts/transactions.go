package accounts

import (
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/http/api"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

func (a *area) transactionRoutes() []api.Route {
	return []api.Route{
		api.Get("/transactions", reading(a.transactions), api.Spec{Summary: "List transactions", Scope: wire.Read}),
		api.Get("/transactions/{id}", reading(a.transaction), api.Spec{
			Summary: "One transaction with its details", Scope: wire.Read, Rejections: fsm.Rejections{wire.ErrNotFound},
		}),
	}
}

func (a *area) transaction(c *api.Call, v *store.View, in wire.ByID) (transactionDetails, error) {
	t, ok := account.TransactionOf(v, c.Actor().Tenant, uint64(in.ID))
	if !ok {
		return transactionDetails{}, wire.ErrNotFound
	}
	return showDetails(v, a.Personal.In(v), &t), nil
}

type transactionsRequest struct {
	State       account.State `query:"status" validate:"omitempty,oneof=PENDING SUCCESS REVERSED FAILED"`
	Type        string        `query:"transactionType" validate:"max=20" doc:"As transactions show it, or like ATM_WITHDRAWAL"`
	Account     wire.ID       `query:"accountId"`
	Card        wire.ID       `query:"cardId"`
	Token       wire.ID       `query:"cardToken"`
	User        wire.ID       `query:"userId"`
	Transaction string        `query:"transactionId" validate:"max=36" doc:"The UUID of a transaction, or its id"`
	wire.Paging
}

// filter is a request whose ids were found.
type filter struct {
	state    account.State
	of       account.Type
	card     uint64
	narrow   bool // to accounts, which may be none
	accounts []account.Account
}

func (in *transactionsRequest) filter(v *store.View, tenant string) (f filter, err error) {
	f.state, f.of = in.State, account.Type(strings.ToUpper(strings.ReplaceAll(in.Type, " ", "_")))
	if f.of != "" && typeNames[f.of] == "" {
		return f, api.Invalid("transactionType", "must be one of Purchase, ATM Withdrawal, Refund, Transfer, Deposit, Dispute")
	}
	if in.Account != 0 {
		named, ok := account.Get(v, tenant, uint64(in.Account))
		if !ok {
			return f, unknown("accountId")
		}
		f.within(named)
	}
	if in.User != 0 {
		own, err := accountsOf(v, tenant, uint64(in.User))
		if err != nil {
			return f, err
		}
		f.within(own...)
	}
	card, err := in.card(v, tenant)
	if f.card = card.Number; f.card != 0 {
		f.within(account.OfHolder(v, tenant, card.Holder)...) // it may have paid from any
	}
	return f, err
}

// card is zero where none is named.
func (in *transactionsRequest) card(v *store.View, tenant string) (issuing.Card, error) {
	card, ok := issuing.Get(v, tenant, uint64(in.Card))
	if in.Card != 0 && !ok {
		return card, unknown("cardId")
	}
	if in.Card == 0 {
		card, _ = issuing.ByToken(v, tenant, uint64(in.Token))
	}
	if !fits(uint64(in.Token), card.Token) {
		return card, unknown("cardToken")
	}
	return card, nil
}

// within narrows the filter to some accounts.
func (f *filter) within(some ...account.Account) {
	f.accounts = slices.DeleteFunc(some, func(a account.Account) bool { return !f.covers(a.Number) })
	f.narrow = true
}

func (f *filter) covers(number uint64) bool {
	return !f.narrow || slices.ContainsFunc(f.accounts, func(a account.Account) bool { return a.Number == number })
}

func (f *filter) keeps(t account.Transaction) bool {
	return fits(f.state, t.State) && fits(f.of, t.Type) && fits(f.card, t.Card.Number) && (f.covers(t.Account) || f.covers(t.Receiver))
}

// rows are the shortest lists that hold all that the filter keeps.
func (f *filter) rows(v *store.View, tenant string) wire.Rows[account.Transaction] {
	rows := wire.Rows[account.Transaction]{At: began, Get: func(number uint64) account.Transaction {
		t, _ := account.TransactionOf(v, tenant, number)
		return t
	}}
	if !f.narrow {
		rows.List = account.Transactions(tenant)
	}
	for _, a := range f.accounts {
		rows.More = append(rows.More, a.Transactions())
	}
	if f.state != "" || f.of != "" || f.card != 0 {
		rows.Keep = f.keeps
	}
	return rows
}

func began(t account.Transaction) store.Time { return t.At }

func (a *area) transactions(c *api.Call, v *store.View, in transactionsRequest) (none wire.List[transactionView], err error) {
	tenant, people := c.Actor().Tenant, a.Personal.In(v)
	f, err := in.filter(v, tenant)
	if err != nil {
		return none, err
	}
	show := func(t account.Transaction) transactionView { return showTransaction(v, people, &t) }
	if in.Transaction == "" {
		return wire.Page(c, v, in.Paging, f.rows(v, tenant), show)
	}
	var found []account.Transaction
	switch t, ok := account.FindTransaction(v, tenant, in.Transaction); {
	case !ok:
		return none, unknown("transactionId")
	case f.keeps(t):
		found = append(found, t)
	}
	return wire.Slice(v, in.Paging, found, began, show), nil
}
