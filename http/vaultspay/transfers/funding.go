package transfers

import (
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/transfer"
	"coffer/http/api"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

func (a *area) fundingRoutes() []api.Route {
	return []api.Route{api.Post("/account-funding", a.fund, api.Spec{
		Summary: "Put test money into an account, on the sandbox only", Scope: wire.Treasury, Rejections: transfer.FundSandbox.Rejects.And(wire.ErrNoEndpoint),
	})}
}

type fundingRequest struct {
	Account   wire.ID     `json:"accountId" validate:"required"`
	Amount    api.Integer `json:"amount" validate:"required,min=1"`
	Currency  string      `json:"currencyCode,omitempty" validate:"omitempty,len=3"`
	Reference string      `json:"reference" mod:"trim" validate:"required,max=120" doc:"The same facts again give the first answer"`
	Narration string      `json:"narration,omitempty" validate:"max=120"`
}

type fundingResponse struct {
	ID            uint64 `json:"id"`
	TransactionID string `json:"transactionId"`
	Account       uint64 `json:"accountId"`
	Amount        int64  `json:"amount"`
	Balance       int64  `json:"balance"`
	Status        string `json:"status" validate:"oneof=SUCCESS"`
}

func (a *area) fund(c *api.Call, in fundingRequest) (fundingResponse, error) {
	key, err := a.keyOf(c, func(*store.View) uint64 { return uint64(in.Account) })
	if err != nil {
		return fundingResponse{}, err
	}
	done, err := transfer.FundSandbox.Submit(c, a.Proposer, transfer.Funding{
		Account: uint64(in.Account), Amount: ledger.Amount(in.Amount.Value), Currency: in.Currency, Reference: in.Reference, Narration: key.Seal(in.Narration),
	})
	return fundingResponse{done.Record, done.UUID, uint64(in.Account), in.Amount.Value, int64(done.Balance), string(account.Succeeded)}, err
}
