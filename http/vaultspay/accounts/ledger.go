package accounts

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

func (a *area) ledgerRoutes() []api.Route {
	return []api.Route{api.Get("/account-ledger/{id}", reading(a.ledger), api.Spec{
		Summary: "What was posted to an account; holds are no rows", Scope: wire.Read, Rejections: fsm.Rejections{account.ErrNotFound},
	})}
}

type ledgerRequest struct {
	wire.ByID
	Transaction string `query:"transactionId" validate:"max=36" doc:"The id of a transaction, or its UUID"`
	wire.Paging
}

type ledgerRow struct {
	ID          uint64           `json:"id" doc:"Of the transaction, which may have several rows"`
	Transaction uint64           `json:"transactionId"`
	UUID        string           `json:"transactionRefId"`
	Debit       ledger.Amount    `json:"debit"`
	Credit      ledger.Amount    `json:"credit"`
	Balance     ledger.Amount    `json:"balance" doc:"After the row"`
	Narration   string           `json:"narration"`
	At          wire.Time        `json:"date"`
	Movement    account.Movement `json:"movement"`
}

func showLine(v *store.View, people *personal.Reader, l account.Line) ledgerRow {
	t, _ := account.TransactionOf(v, l.Tenant, l.Transaction)
	return ledgerRow{t.Number, t.Number, t.UUID(), max(0, -l.Amount), max(0, l.Amount), l.Balance, narration(people, &t), wire.Time(l.At), l.Movement}
}

func (a *area) ledger(c *api.Call, v *store.View, in ledgerRequest) (none wire.List[ledgerRow], err error) {
	of, ok := account.Get(v, c.Actor().Tenant, uint64(in.ID))
	if !ok {
		return none, account.ErrNotFound
	}
	people := a.Personal.In(v)
	show := func(l account.Line) ledgerRow { return showLine(v, people, l) }
	posted := func(l account.Line) store.Time { return l.At }
	if in.Transaction != "" {
		lines, err := linesOf(c, v, &of, in.Transaction)
		return wire.Slice(v, in.Paging, lines, posted, show), err
	}
	return wire.Page(c, v, in.Paging, wire.Rows[account.Line]{List: of.Lines(), At: posted, Get: func(number uint64) account.Line {
		l, _ := account.LineOf(v, of.Tenant, number)
		return l
	}}, show)
}

// linesOf returns what one transaction has posted to an account.
func linesOf(c *api.Call, v *store.View, of *account.Account, id string) (lines []account.Line, err error) {
	t, ok := account.FindTransaction(v, of.Tenant, id)
	if !ok {
		return nil, unknown("transactionId")
	}
	examined := 0
	for l := range t.Lines(v) {
		if examined++; examined > wire.MaxFiltered {
			return nil, api.Invalid("transactionId", "names a transaction with too many ledger rows to search; filter by date instead")
		}
		if l.Account == of.Number {
			lines = append(lines, l)
		}
	}
	c.Examined(examined)
	return lines, nil
}
