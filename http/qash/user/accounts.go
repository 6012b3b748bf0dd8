package user

import (
	"net/http"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/http/api"
	"coffer/http/qash/wire"
	"coffer/store"
)

func (a *area) accountRoutes() []api.Route {
	return []api.Route{
		api.Post("/accounts", a.open, api.Spec{
			Summary: "Open a ledger account", Auth: wire.User, Status: http.StatusCreated, Rejections: fsm.Rejections{wallet.ErrTooMany},
			Unknown: api.IgnoreUnknown,
		}),
		api.Get("/accounts", a.accounts, api.Spec{Summary: "List accounts, oldest first", Auth: wire.User}),
		api.Get("/balance", a.balances, api.Spec{Summary: "Accounts with their balances, all of one moment", Auth: wire.User}),
	}
}

const (
	mostAccounts = 50
	accountType  = "LIABILITY"
)

type openRequest struct {
	Description string `json:"description" mod:"trim" validate:"required,max=255"`
	Asset       string `json:"asset" validate:"required,oneof=USD COP USDC"`
	Type        string `json:"type,omitempty" validate:"omitempty,oneof=LIABILITY"`
}

type account struct {
	ID          store.ID `json:"id"`
	Description string   `json:"description"`
	Asset       string   `json:"asset"`
	Type        string   `json:"type"`
}

type openResponse struct {
	account
	Balance ledger.Amount `json:"balance"`
}

func (a *area) open(c *api.Call, in openRequest) (openResponse, error) {
	key, err := a.Personal.Of(c, self(c))
	if err != nil {
		return openResponse{}, err
	}
	w, err := wallet.OpenAccount.Submit(c, a.Proposer, wallet.Account{Currency: in.Asset, Name: key.Seal(in.Description), Most: mostAccounts})
	return openResponse{account: account{w.ID, in.Description, w.Currency, accountType}}, err
}

type turnover struct {
	account
	Number  store.ID      `json:"number" doc:"The id"`
	Credits ledger.Amount `json:"credits"`
	Debits  ledger.Amount `json:"debits"`
}

type accountsResponse struct {
	Items []turnover `json:"items"`
}

func (a *area) accounts(c *api.Call, _ api.Empty) (out accountsResponse, err error) {
	err = c.Read(func(v *store.View) error {
		people := a.Personal.In(v)
		for _, w := range wallet.ByOwner(v, self(c), nil) {
			books, _ := ledger.Get(v, w.ID)
			out.Items = append(out.Items, turnover{account{w.ID, people.Text(w.Name), w.Currency, accountType}, w.ID, books.Credits, books.Debits})
		}
		return nil
	})
	slices.Reverse(out.Items)
	return out, err
}

type balance struct {
	turnover
	Balance ledger.Amount `json:"balance" doc:"Credits less debits"`
}

type balancesResponse struct {
	Items []balance `json:"items"`
}

func (a *area) balances(c *api.Call, in api.Empty) (out balancesResponse, err error) {
	all, err := a.accounts(c, in)
	for _, t := range all.Items {
		out.Items = append(out.Items, balance{t, t.Credits - t.Debits})
	}
	return out, err
}
