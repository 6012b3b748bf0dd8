package ledger

import (
	"net/http"

	"coffer/fsm"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/store"
)

var errNoCurrency = fsm.Reject(fsm.NotFound, "currency_not_found")

func (a *area) currencyRoutes() []api.Route {
	return []api.Route{
		api.Put("/currencies/{code}", a.defineCurrency, api.Spec{
			Summary: "Define a currency of the ledger's own", Operation: "defineCurrency", Description: "Its decimals never change. The same again answers 200.",
			Status: http.StatusCreated, Repeats: true, Rejections: book.DefineCurrency.Rejects,
			NotFound: book.ErrInvalid.With(fsm.Text("field", "code"), fsm.Text("reason", "must be 1 to 16 capital letters")),
		}),
		api.Get("/currencies/{code}", currency, api.Spec{Summary: "Show the decimals of a currency", Operation: "getCurrency", Rejections: fsm.Rejections{errNoCurrency}}),
	}
}

type currencyRequest struct {
	Code string `path:"code" validate:"max=16,alpha,uppercase" doc:"Up to 16 capital letters"`
}

type currencyView struct {
	Code     string `json:"code"`
	Decimals int    `json:"decimals"`
}

type defineRequest struct {
	currencyRequest
	Decimals *int `json:"decimals" validate:"required,min=0,max=9"`
}

type definedCurrency struct {
	currencyView
	made `json:"-"`
}

func (a *area) defineCurrency(c *api.Call, in defineRequest) (definedCurrency, error) {
	defined, err := book.DefineCurrency.Submit(c, a.Proposer, book.Currency{Code: in.Code, Decimals: int64(*in.Decimals)})
	return definedCurrency{currencyView{in.Code, *in.Decimals}, made{defined.Repeated}}, err
}

func currency(c *api.Call, in currencyRequest) (out currencyView, err error) {
	err = read(c, func(v *store.View, l book.Ledger) error {
		decimals, known := book.Decimals(v, l.Name, in.Code)
		if out = (currencyView{in.Code, decimals}); !known {
			return errNoCurrency.With(fsm.Text("field", "code"))
		}
		return nil
	})
	return out, err
}
