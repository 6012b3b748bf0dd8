package qpaynet

import (
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/wallet"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/store"
)

func (a *Area) adminRoutes() []api.Route {
	return []api.Route{
		api.Get("/admin/wallets", a.searchWallets, api.Spec{
			Summary: "Search wallets", Auth: api.Bearer, Roles: administrators,
			Description: "A call examines at most 20,000 wallets, so a page may be short and still carry nextCursor.",
		}),
		api.Post("/admin/wallets/{id}/freeze", a.freeze, api.Spec{
			Summary: "Freeze a wallet", Auth: api.Bearer, Roles: administrators,
			Rejections: wallet.FreezeWallet.Rejects, NotFound: wallet.ErrNotActive, Unknown: api.AcceptUnknown,
		}),
		api.Post("/admin/wallets/{id}/unfreeze", a.unfreeze, api.Spec{
			Summary: "Unfreeze a wallet", Auth: api.Bearer, Roles: administrators,
			Rejections: wallet.UnfreezeWallet.Rejects, NotFound: wallet.ErrNotFrozen, Unknown: api.IgnoreUnknown,
		}),
	}
}

type searchRequest struct {
	wire.Page
	Query  string        `query:"q" mod:"trim,lower" validate:"max=200" doc:"Part of a wallet id, owner id, owner e-mail or name"`
	Status wallet.Status `query:"status" validate:"omitempty,oneof=active frozen closed"`
	Before api.Bound     `query:"before" doc:"Only wallets opened earlier"`
}

type foundView struct {
	ID         store.ID      `json:"id"`
	OwnerID    store.ID      `json:"ownerId"`
	OwnerEmail string        `json:"ownerEmail"`
	Name       string        `json:"name"`
	Status     wallet.Status `json:"status"`
	wire.BalanceSum
	Currency  string   `json:"currency"`
	CreatedAt api.Time `json:"createdAt"`
}

type searchResponse struct {
	Items []foundView `json:"items"`
	Next  api.Cursor  `json:"nextCursor,omitzero"`
}

// maxSearched is how many wallets one call looks at.
const maxSearched = 20_000

func (a *Area) searchWallets(c *api.Call, in searchRequest) (searchResponse, error) {
	out := searchResponse{Items: []foundView{}}
	err := c.Read(func(v *store.View) error {
		var last store.Cursor
		people, searched := a.Personal.In(v), 0
		for cursor, w := range wallet.All(v, c.Actor().Tenant, in.After()) {
			if len(out.Items) == in.Limit || searched == maxSearched {
				out.Next = api.Cursor(last)
				break
			}
			searched++
			last = append(last[:0], cursor...)
			owner, _ := identity.Get(v, w.Tenant, w.Owner)
			w.Name, owner.Address = people.Text(w.Name), people.Text(owner.Address)
			if in.matches(w, owner) {
				out.Items = append(out.Items, found(w, owner, int64(wallet.Balance(v, w.ID))))
			}
		}
		return nil
	})
	return out, err
}

func (r *searchRequest) matches(w wallet.Wallet, owner identity.User) bool {
	if end := r.Before.Before(api.UTC); r.Status != "" && w.Status != r.Status || end != 0 && w.CreatedAt >= end {
		return false
	}
	for _, text := range []string{string(w.ID), string(w.Owner), owner.Address, strings.ToLower(w.Name)} {
		if strings.Contains(text, r.Query) {
			return true
		}
	}
	return false
}

func found(w wallet.Wallet, owner identity.User, balance int64) foundView {
	return foundView{
		ID: w.ID, OwnerID: w.Owner, OwnerEmail: owner.Address, Name: w.Name, Status: w.Status, Currency: w.Currency,
		BalanceSum: wire.BalanceSum(wire.In(w.Currency, balance)), CreatedAt: api.Time(w.CreatedAt),
	}
}

type freezeRequest struct {
	ID     store.ID `path:"id" validate:"id"`
	Reason string   `json:"reason" mod:"trim" validate:"required,min=5,max=500"`
}

type freezeResponse struct {
	OK       bool          `json:"ok"`
	WalletID store.ID      `json:"walletId"`
	Status   wallet.Status `json:"status"`
}

// reason encrypts why it is done under the key of the wallet's owner, whom it is
// about.
func (a *Area) reason(c *api.Call, in freezeRequest) (reason string, err error) {
	err = c.Read(func(v *store.View) error {
		w, _ := wallet.Get(v, c.Actor().Tenant, in.ID)
		key, err := a.Personal.Find(v, w.Owner)
		if err == nil {
			reason = key.Seal(in.Reason)
		}
		return err
	})
	return reason, err
}

func (a *Area) freeze(c *api.Call, in freezeRequest) (freezeResponse, error) {
	reason, err := a.reason(c, in)
	if err != nil {
		return freezeResponse{}, err
	}
	_, err = wallet.FreezeWallet.Submit(c, a.Proposer, wallet.Freeze{ID: in.ID, Reason: reason})
	return freezeResponse{OK: true, WalletID: in.ID, Status: wallet.Frozen}, err
}

func (a *Area) unfreeze(c *api.Call, in freezeRequest) (freezeResponse, error) {
	reason, err := a.reason(c, in)
	if err != nil {
		return freezeResponse{}, err
	}
	_, err = wallet.UnfreezeWallet.Submit(c, a.Proposer, wallet.Freeze{ID: in.ID, Reason: reason})
	return freezeResponse{OK: true, WalletID: in.ID, Status: wallet.Active}, err
}
