package qpaynet

import (
	"net/http"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/wallet"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/store"
)

// MerchantKey is the scheme of merchants' API keys.
const MerchantKey = "merchantKey"

func (a *Area) merchantRoutes() []api.Route {
	return []api.Route{
		api.Post("/merchant/keys", a.createMerchantKey, api.Spec{
			Summary:     "Create a merchant key",
			Description: "The key is shown once. What it charges goes to the wallet.",
			Auth:        api.Bearer, Status: http.StatusCreated, Rejections: wallet.CreateMerchantKey.Rejects,
		}),
		api.Get("/merchant/keys", a.merchantKeys, api.Spec{Summary: "List own merchant keys", Auth: api.Bearer}),
		api.Delete("/merchant/keys/{id}", a.revokeMerchantKey, api.Spec{
			Summary: "Revoke a merchant key", Auth: api.Bearer,
			Rejections: fsm.Rejections{identity.ErrNoKey}, NotFound: identity.ErrNoKey, Unknown: api.AcceptUnknown,
		}),
	}
}

type merchantKeyRequest struct {
	WalletID         store.ID `json:"walletId" validate:"required,id" doc:"Gets what the key charges; must belong to the caller"`
	Name             string   `json:"name,omitempty" mod:"trim" validate:"max=80"`
	Scopes           []string `json:"scopes,omitempty" null:"strict" validate:"max=3,unique,dive,oneof=charge read refund" doc:"Without it charge and read; a key for refunds names refund"`
	RequireSignature bool     `json:"requireSignature,omitempty" doc:"Charges and refunds carry X-Aevion-Timestamp (Unix seconds) and X-Aevion-Signature: sha256= and the hex HMAC-SHA-256, keyed with the API key, of the timestamp, a dot and the raw body"`
}

type merchantKeyView struct {
	ID               store.ID `json:"id"`
	Name             string   `json:"name"`
	WalletID         store.ID `json:"walletId"`
	KeyPrefix        string   `json:"keyPrefix" doc:"The beginning of the key"`
	Scopes           []string `json:"scopes"`
	RequireSignature bool     `json:"requireSignature"`
	CreatedAt        api.Time `json:"createdAt"`
}

// shownDigits is how many digits of its id tell a key from others of its owner.
const shownDigits = 8

func (a *Area) keyView(k identity.Key, text func(string) string) merchantKeyView {
	shown := a.keys.Shown(k.ID)
	return merchantKeyView{
		ID: k.ID, Name: text(k.Name), WalletID: k.For, KeyPrefix: shown[:len(a.keys.Prefix)+shownDigits], Scopes: k.Scopes,
		RequireSignature: k.Signs, CreatedAt: api.Time(k.CreatedAt),
	}
}

type merchantKeyResponse struct {
	merchantKeyView
	Key string `json:"key,omitzero" doc:"Shown only now"`
}

func (a *Area) createMerchantKey(c *api.Call, in merchantKeyRequest) (merchantKeyResponse, error) {
	own, err := a.Personal.Of(c, user(c))
	if err != nil {
		return merchantKeyResponse{}, err
	}
	if len(in.Scopes) == 0 {
		in.Scopes = []string{wallet.ScopeCharge, wallet.ScopeRead}
	}
	k, text, err := a.keys.Create(identity.NewKey{Name: own.Seal(in.Name), Scopes: in.Scopes}, func(n identity.NewKey) (identity.Key, error) {
		return wallet.CreateMerchantKey.Submit(c, a.Proposer, wallet.NewMerchantKey{Wallet: in.WalletID, Key: n, Signs: in.RequireSignature})
	})
	if err != nil {
		return merchantKeyResponse{}, err
	}
	return merchantKeyResponse{a.keyView(k, own.Text), text}, nil
}

type listedKeyView struct {
	merchantKeyView
	LastUsedAt api.Time `json:"lastUsedAt" nullable:"true" doc:"Of its latest charge or refund, to a few minutes"`
	RevokedAt  api.Time `json:"revokedAt" nullable:"true"`
}

type merchantKeysResponse struct {
	Keys []listedKeyView `json:"keys"`
	Next api.Cursor      `json:"nextCursor,omitzero"`
}

func (a *Area) merchantKeys(c *api.Call, in wire.ShortPage) (merchantKeysResponse, error) {
	out := merchantKeysResponse{Keys: []listedKeyView{}}
	err := c.Read(func(v *store.View) error {
		own := a.Personal.In(v)
		keys, next := store.Collect(identity.KeysAfter(v, c.Actor().Tenant, user(c), in.Cursor.Store()), in.Limit)
		out.Next = api.Cursor(next)
		for _, k := range keys {
			out.Keys = append(out.Keys, listedKeyView{a.keyView(k, own.Text), api.Time(k.LastUsed), api.Time(k.RevokedAt)})
		}
		return nil
	})
	return out, err
}

func (a *Area) revokeMerchantKey(c *api.Call, in walletRequest) (okResponse, error) {
	_, err := identity.RevokeKey.Submit(c, a.Proposer, identity.EndKey{ID: in.ID})
	return okResponse{true}, err
}
