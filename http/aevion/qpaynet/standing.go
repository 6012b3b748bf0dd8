package qpaynet

import (
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/http/api"
	"coffer/store"
)

func (a *Area) standingRoute() api.Route {
	return api.Post("/wallets/{id}/bank-reference", a.standingReference, api.Spec{
		Summary:     "The standing reference of an own wallet for bank transfers",
		Description: "Always the same. It works for any number of transfers of any amount. Money above the daily cap waits for staff.",
		Auth:        api.Bearer, Rejections: payment.GiveReference.Rejects, NotFound: wallet.ErrNotFound, Unknown: api.IgnoreUnknown,
	})
}

type standingResponse struct {
	WalletID store.ID `json:"walletId"`
	Currency string   `json:"currency"`
	Bank     bankView `json:"bank"`
}

func (a *Area) standingReference(c *api.Call, in walletRequest) (standingResponse, error) {
	to, err := payment.GiveReference.Submit(c, a.Proposer, payment.OfWallet{Wallet: in.ID})
	return standingResponse{WalletID: in.ID, Currency: to.Currency, Bank: bankView{Name: to.Name, IBAN: to.IBAN, BIC: to.BIC, Reference: to.Reference}}, err
}
