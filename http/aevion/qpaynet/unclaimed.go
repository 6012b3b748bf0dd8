package qpaynet

import (
	"net/http"

	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/store"
)

func (a *Area) unclaimedRoutes() []api.Route {
	return []api.Route{
		api.Get("/admin/unclaimed", a.allUnclaimed, api.Spec{
			Summary: "Wallets with money that their owners cannot reach", Auth: api.Bearer, Roles: administrators,
			Description: "The wallet is closed and its owner has no other in that currency, or the owner is deleted.",
		}),
		api.Post("/admin/unclaimed/{walletId}/payout", a.payUnclaimed, api.Spec{
			Summary: "Request a payout of all that such a wallet holds", Auth: api.Bearer, Roles: administrators, Status: http.StatusCreated,
			Description: "It costs no fee, and waits for approval like any payout; under dual control, by another administrator.",
			Rejections:  payment.PayUnclaimed.Rejects, NotFound: payment.ErrNotUnclaimed,
		}),
	}
}

type unclaimedView struct {
	WalletID store.ID `json:"walletId"`
	OwnerID  store.ID `json:"ownerId"`
	wire.AmountSum
	Currency string   `json:"currency"`
	Since    api.Time `json:"since"`
}

type unclaimedResponse struct {
	Items []unclaimedView `json:"items"`
	Next  api.Cursor      `json:"nextCursor,omitzero"`
}

func (a *Area) allUnclaimed(c *api.Call, in wire.Page) (out unclaimedResponse, err error) {
	err = c.Read(func(v *store.View) error {
		page, next := store.Collect(wallet.AllUnclaimed(v, c.Actor().Tenant, in.After()), in.Limit)
		out.Items, out.Next = make([]unclaimedView, len(page)), api.Cursor(next)
		for i, u := range page {
			out.Items[i] = unclaimedView{u.Wallet, u.Owner, wire.AmountSum(wire.In(u.Currency, wallet.Balance(v, u.Wallet))), u.Currency, api.Time(u.Since)}
		}
		return nil
	})
	return out, err
}

type claimRequest struct {
	WalletID    store.ID `path:"walletId" validate:"id"`
	Destination string   `json:"destination" mod:"trim" validate:"required,min=4,max=200" code:"destination_required" doc:"IBAN or account number"`
	PayeeName   string   `json:"payeeName" mod:"trim" validate:"required,max=140"`
	payeeDetails
}

func (a *Area) payUnclaimed(c *api.Call, in claimRequest) (payoutView, error) {
	key, err := a.Personal.Of(c, "")
	if err != nil {
		return payoutView{}, err
	}
	destination, err := readDestination(in.Destination)
	if err != nil {
		return payoutView{}, err
	}
	p, err := payment.PayUnclaimed.Submit(c, a.Proposer, payment.Claim{
		Wallet: in.WalletID, Method: "bank_transfer", Destination: key.Seal(destination), Payee: key.Seal(in.PayeeName), Booking: withdrawals,
		Details: in.seal(key),
	})
	return payoutOf(&p, key.Text), err
}
