package customers

import (
	"coffer/fsm"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/http/api"
	"coffer/http/mypayverse/wire"
	"coffer/store"
)

func (a *area) walletRoutes() []api.Route {
	unknown := fsm.Rejections{wire.ErrTwoCustomers, access.ErrNoCustomer, wire.ErrNoWallet}
	return []api.Route{
		api.Post("/wallet", a.provision, api.Spec{
			Summary: "The deposit address of a user, made at the first call", Rejections: treasury.Provision.Rejects.And(wire.ErrTwoCustomers), Unknown: api.IgnoreUnknown,
		}),
		api.Get("/wallet/details", a.details, api.Spec{Summary: "A user's wallet with its newest 10 transactions", Rejections: unknown}),
		api.Get("/wallet/transactions", a.history, api.Spec{Summary: "The newest 1,000 transactions of a wallet", Rejections: unknown}),
	}
}

// How many transactions of a wallet are shown.
const (
	detailRows  = 10
	historyRows = 1000
)

type wallet struct {
	ID        store.ID `json:"_id"`
	User      string   `json:"userId"`
	Customer  string   `json:"customerId"`
	Address   string   `json:"address"`
	Balance   api.JSON `json:"balance" validate:"numeric" doc:"Deposits less payouts, not below 0"`
	Deposited api.JSON `json:"totalDeposit" validate:"numeric"`
	Floating  api.JSON `json:"totalFloatingBalance" validate:"numeric" doc:"Deposits that are not confirmed yet"`
	Spent     api.JSON `json:"totalSpent" validate:"numeric"`
	CreatedAt api.Time `json:"createdAt"`
	UpdatedAt api.Time `json:"updatedAt"`

	// The public client library reads these. They are always zero.
	Income      int  `json:"incomeBalance"`
	LimitAmount int  `json:"withdrawLimitAmount"`
	LimitCount  int  `json:"withdrawLimitCount"`
	UsedAmount  int  `json:"currentWithdrawLimitAmount"`
	UsedCount   int  `json:"currentWithdrawLimitCount"`
	Blocked     bool `json:"isBlocked"`
}

func walletOf(t treasury.Wallet) wallet {
	w := t.Wallet
	return wallet{
		ID: w.ID, User: w.User, Customer: w.Customer, Address: w.Key.Address, CreatedAt: api.Time(w.CreatedAt), UpdatedAt: api.Time(w.UpdatedAt),
		Balance: wire.Number(t.Balance), Deposited: wire.Number(t.Deposited), Floating: wire.Number(t.Floating), Spent: wire.Number(t.Spent),
	}
}

type provisionRequest struct {
	User       string `json:"userId" validate:"required,max=128" doc:"The customer's own word for a user"`
	CustomerID string `json:"customerId,omitempty"`
	wire.CustomerHeader
}

func (a *area) provision(c *api.Call, in provisionRequest) (out wire.Reply[wallet], err error) {
	id, err := in.Customer(c, in.CustomerID)
	if err != nil {
		return out, err
	}
	if _, err := a.derivable(c, id); err != nil {
		return out, err
	}
	w, err := treasury.Provision.Submit(c, a.Proposer, treasury.NewWallet{Customer: id, For: in.User, Key: a.derive(id, hotwallet.UserName(in.User))})
	return wire.Success(walletOf(w)), err
}

type detailsRequest struct {
	User       string `query:"userId" validate:"required,max=128"`
	CustomerID string `query:"customerId"`
	wire.CustomerHeader
}

type details struct {
	Wallet       wallet             `json:"wallet"`
	Transactions []wire.Transaction `json:"transactions"`
}

func (a *area) details(c *api.Call, in detailsRequest) (out wire.Reply[details], err error) {
	id, err := in.Customer(c, in.CustomerID)
	if err != nil {
		return out, err
	}
	return read(c, id, func(v *store.View, found treasury.Customer) (details, error) {
		w, ok := hotwallet.WalletOf(v, string(id), in.User)
		if !ok {
			return details{}, wire.ErrNoWallet
		}
		return details{walletOf(found.Wallet(v, w)), wire.Transactions(v, hotwallet.OfWallet(v, w, "", detailRows))}, nil
	})
}

type historyRequest struct {
	Address    wire.Address   `query:"walletAddress" validate:"required"`
	CustomerID string         `query:"customerId"`
	Type       hotwallet.Kind `query:"type" validate:"omitempty,oneof=DEPOSIT WITHDRAW"`
	wire.CustomerHeader
}

func (a *area) history(c *api.Call, in historyRequest) (out wire.Reply[[]wire.Transaction], err error) {
	id, err := in.Customer(c, in.CustomerID)
	if err != nil {
		return out, err
	}
	return read(c, id, func(v *store.View, _ treasury.Customer) ([]wire.Transaction, error) {
		w, _ := hotwallet.WalletAt(v, string(id), string(in.Address))
		if w.User == "" {
			return nil, wire.ErrNoWallet
		}
		return wire.Transactions(v, hotwallet.OfWallet(v, w, in.Type, historyRows)), nil
	})
}
