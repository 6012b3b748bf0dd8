package admin

import (
	"fmt"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/service/books/ledgerimport"
	"coffer/store"
)

var importCodes = api.Codes{
	book.ErrReadOnly.Code:       {Message: "This ledger belongs to a payment API, so it is read-only here. Choose a ledger that you have created."},
	book.ErrCurrencyExists.Code: {Message: "The currency already exists, and differs in a property that cannot be changed. Use its existing number of decimals, or another code."},
	book.ErrNoImport.Code:       {Message: "This import was not started, or was started more than a day ago. Run the import again."},
}

func (a *area) importRoutes() []api.Route {
	spec := func(summary string, rejections fsm.Rejections) api.Spec {
		return api.Spec{Summary: summary, Auth: api.Require(operator), Rejections: rejections}
	}
	step := spec("Take a step of an import, or try it with dryRun", book.ImportStep.Rejects)
	step.BodyLimit = api.MaxCommand
	return []api.Route{
		a.currencyRoute(),
		api.Get("/ledgers/{name}/import/currency", importCurrency, spec("The decimals of a currency in a ledger that takes imports", fsm.Rejections{book.ErrNoLedger, book.ErrReadOnly})),
		api.Post("/ledgers/{name}/import", a.beginImport, spec("Put an import on the record, and admit its steps for a day", book.BeginImport.Rejects)),
		api.Post("/ledgers/{name}/import/steps", func(c *api.Call, in stepRequest) (ledgerimport.Outcome, error) {
			return ledgerimport.Receiver{Proposer: a.Proposer, Personal: a.Personal}.Take(c, in.Name, &in.Step)
		}, step),
	}
}

type stepRequest struct {
	ledgerName
	ledgerimport.Step
}

type currencyRequest struct {
	ledgerName
	Code string `query:"code" validate:"required,max=16"`
}

// LedgerCurrency reports whether a ledger knows a currency code, and how many decimals the currency has there.
type LedgerCurrency struct {
	Known    bool `json:"known"`
	Decimals int  `json:"decimals"`
}

func importCurrency(c *api.Call, in currencyRequest) (out LedgerCurrency, err error) {
	err = c.Read(func(v *store.View) error {
		_, err := book.Writable(v, in.Name)
		out.Decimals, out.Known = book.Decimals(v, in.Name, in.Code)
		return err
	})
	return out, err
}

type beginRequest struct {
	ledgerName
	ledgerimport.Beginning
}

func (a *area) beginImport(c *api.Call, in beginRequest) (ledgerimport.Beginning, error) {
	_, err := book.BeginImport.Submit(c, a.Proposer, book.Import{
		Ledger: in.Name, File: in.File, Options: in.Options, Accounts: uint64(in.Accounts), Transactions: uint64(in.Transactions), Holds: uint64(in.Holds),
	})
	return in.Beginning, err
}

func describeImport(i book.Import) string {
	holds := ""
	if i.Holds > 0 {
		holds = fmt.Sprintf(", %d holds", i.Holds)
	}
	return strings.TrimSpace(fmt.Sprintf("let %d accounts%s and %d transactions be imported into the ledger %s, from the file with the SHA-256 %s %s",
		i.Accounts, holds, i.Transactions, i.Ledger, i.File, i.Options))
}
