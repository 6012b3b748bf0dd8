package admin

import (
	"net/http"
	"strings"

	"coffer/fsm/ledger/book"
	"coffer/http/api"
)

func (a *area) currencyRoute() api.Route {
	return api.Post("/ledgers/{name}/currencies", a.defineCurrency, api.Spec{
		Summary: "Define a currency of a ledger's own", Auth: api.Require(operator), Status: http.StatusCreated, Rejections: book.DefineCurrencyIn.Rejects,
	})
}

// OwnCurrency is a currency that a ledger defines for itself.
type OwnCurrency struct {
	Code     string `json:"code" validate:"required"`
	Decimals int    `json:"decimals" validate:"min=0,max=9"`
}

// Check applies the ledger API's rule for currency codes: at most 16 capital letters.
func (o *OwnCurrency) Check() *api.Violation {
	if len(o.Code) > 16 || strings.Trim(o.Code, "ABCDEFGHIJKLMNOPQRSTUVWXYZ") != "" {
		return &api.Violation{Field: "code", Reason: "must be 1 to 16 capital letters"}
	}
	return nil
}

type defineRequest struct {
	ledgerName
	OwnCurrency
}

func (a *area) defineCurrency(c *api.Call, in defineRequest) (OwnCurrency, error) {
	_, err := book.DefineCurrencyIn.Submit(c, a.Proposer, book.Currency{Ledger: in.Name, Code: in.Code, Decimals: int64(in.Decimals)})
	return in.OwnCurrency, err
}
