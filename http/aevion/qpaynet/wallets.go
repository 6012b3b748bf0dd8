package qpaynet

import (
	"encoding/json/jsontext"
	"net/http"

	"coffer/fsm"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/store"
)

func (a *Area) walletRoutes() []api.Route {
	return []api.Route{
		api.Post("/wallets", a.openWallet, api.Spec{
			Summary:     "Create a wallet",
			Description: "Without a name it is the primary wallet of its currency, of which there is one.",
			Auth:        api.Bearer, Status: http.StatusCreated, Rejections: wallet.OpenWallet.Rejects,
			Codes: []string{"metadata_too_large"}, Unknown: api.IgnoreUnknown,
		}),
		api.Get("/wallets", a.wallets, api.Spec{Summary: "List own wallets with balances", Auth: api.Bearer}),
		api.Get("/wallets/{id}", a.wallet, api.Spec{
			Summary: "One own wallet", Auth: api.Bearer,
			Rejections: fsm.Rejections{wallet.ErrNotFound}, NotFound: wallet.ErrNotFound,
		}),
		api.Patch("/wallets/{id}", a.updateWallet, api.Spec{
			Summary: "Rename, metadata, charge policy", Auth: api.Bearer,
			Rejections: wallet.UpdateWallet.Rejects, NotFound: wallet.ErrNotFound,
			Codes: []string{"name_required_max_80", "metadata_too_large", "no_fields_to_update"},
		}),
		api.Get("/wallets/{id}/public", a.publicWallet, api.Spec{
			Summary: "Public-safe wallet card for receive links", Auth: api.Public, Rate: api.RatePublic,
			Rejections: fsm.Rejections{wallet.ErrNotFound}, NotFound: wallet.ErrNotFound,
		}),
		api.Post("/wallets/{id}/close", a.closeWallet, api.Spec{
			Summary: "Close an empty wallet for good", Auth: api.Bearer,
			Rejections: wallet.CloseWallet.Rejects, NotFound: wallet.ErrNotFound, Unknown: api.IgnoreUnknown,
		}),
	}
}

// maxMetadata is how many bytes of compact JSON a wallet's metadata may have.
const maxMetadata = 4096

// metadata is an optional JSON object of the owner's.
type metadata struct {
	Metadata api.Optional[jsontext.Value] `json:"metadata,omitzero" validate:"omitempty,object" doc:"Any object of at most 4096 bytes"`
}

// Check refuses what is too large.
func (m *metadata) Check() *api.Violation {
	if len(m.Metadata.Value) > maxMetadata {
		return &api.Violation{Field: "metadata", Reason: "must have at most 4096 bytes", Code: "metadata_too_large",
			Fields: []api.Field{{Name: "maxBytes", Value: int64(maxMetadata)}}}
	}
	return nil
}

type walletView struct {
	ID       store.ID `json:"id"`
	Name     string   `json:"name"`
	Currency string   `json:"currency"`
	wire.BalanceSum
	Status           wallet.Status  `json:"status"`
	Primary          bool           `json:"primary"`
	MerchantCharges  wallet.Policy  `json:"merchantCharges"`
	AllowedMerchants []allowedView  `json:"allowedMerchants,omitzero"`
	Metadata         jsontext.Value `json:"metadata,omitzero" validate:"object"`
	CreatedAt        api.Time       `json:"createdAt"`
}

// viewOf shows a wallet to its owner, whose texts are read by text.
func viewOf(w wallet.Wallet, balance ledger.Amount, text func(stored string) string) walletView {
	view := walletView{
		ID: w.ID, Name: text(w.Name), Currency: w.Currency, Status: w.Status, Primary: w.Primary,
		BalanceSum:      wire.BalanceSum(wire.In(w.Currency, balance)),
		MerchantCharges: w.Charges, CreatedAt: api.Time(w.CreatedAt),
	}
	for _, m := range w.Allowed {
		allowed := allowedView{WalletID: m.Merchant}
		if m.Monthly > 0 {
			allowed.LimitSum = wire.LimitSum(wire.In(w.Currency, m.Monthly))
		}
		view.AllowedMerchants = append(view.AllowedMerchants, allowed)
	}
	if metadata := text(w.Metadata); metadata != "" {
		view.Metadata = jsontext.Value(metadata)
	}
	return view
}

type openRequest struct {
	Currency string               `json:"currency,omitempty" mod:"trim,upper" validate:"omitempty,max=16" doc:"ISO 4217, default KZT"`
	Name     api.Optional[string] `json:"name,omitzero" mod:"trim" validate:"min=1,max=80"`
	metadata
}

func (a *Area) openWallet(c *api.Call, in openRequest) (walletView, error) {
	if in.Currency == "" {
		in.Currency = wire.KZT
	}
	key, err := a.Personal.Of(c, user(c))
	if err != nil {
		return walletView{}, err
	}
	w, err := wallet.OpenWallet.Submit(c, a.Proposer, wallet.Open{
		Currency: in.Currency, Name: key.Seal(in.Name.Value), Metadata: key.Seal(string(in.Metadata.Value)),
	})
	return viewOf(w, w.Waited, key.Text), err
}

type walletsRequest struct {
	wire.Page
	Status   string `query:"status" validate:"omitempty,oneof=active frozen closed"`
	Currency string `query:"currency" mod:"upper"`
}

type walletsResponse struct {
	Wallets []walletView `json:"wallets"`
	Next    api.Cursor   `json:"nextCursor,omitzero"`
}

func (a *Area) wallets(c *api.Call, in walletsRequest) (walletsResponse, error) {
	out := walletsResponse{Wallets: []walletView{}}
	err := c.Read(func(v *store.View) error {
		var last store.Cursor
		own := a.Personal.In(v)
		for cursor, w := range wallet.ByOwner(v, user(c), in.After()) {
			if in.Status != "" && string(w.Status) != in.Status || in.Currency != "" && w.Currency != in.Currency {
				continue
			}
			if len(out.Wallets) == in.Limit {
				out.Next = api.Cursor(last)
				break
			}
			last = append(last[:0], cursor...)
			out.Wallets = append(out.Wallets, viewOf(w, wallet.Balance(v, w.ID), own.Text))
		}
		return nil
	})
	return out, err
}

type walletRequest struct {
	ID store.ID `path:"id" validate:"id"`
}

type ownWalletView struct {
	walletView
	KYCStatus kyc.Status `json:"kycStatus"`
}

func (a *Area) wallet(c *api.Call, in walletRequest) (out ownWalletView, err error) {
	err = c.Read(func(v *store.View) error {
		w, ok := wallet.Owned(v, user(c), in.ID)
		if !ok {
			return wallet.ErrNotFound
		}
		out = ownWalletView{viewOf(w, wallet.Balance(v, w.ID), a.Personal.In(v).Text), kyc.StatusOf(v, c.Actor().Tenant, w.Owner)}
		return nil
	})
	return out, err
}

type updateRequest struct {
	ID   store.ID             `path:"id" validate:"id"`
	Name api.Optional[string] `json:"name,omitzero" mod:"trim" validate:"min=1,max=80" code:"name_required_max_80"`
	metadata
	MerchantCharges  wallet.Policy     `json:"merchantCharges,omitempty" validate:"omitempty,oneof=allow listed deny"`
	AllowedMerchants []allowedMerchant `json:"allowedMerchants,omitempty" validate:"max=50,unique=WalletID" doc:"Who may charge it while merchantCharges is listed; replaces the list"`
}

// AcceptsUnknown lets nothing stand in the way of shutting all merchants out.
func (r *updateRequest) AcceptsUnknown([]string) bool { return r.MerchantCharges == wallet.Deny }

// Check wants something to change.
func (r *updateRequest) Check() *api.Violation {
	if r.Name.Null {
		return &api.Violation{Field: "name", Reason: "must have 1 to 80 characters", Code: "name_required_max_80"}
	}
	if !r.Name.Set && !r.Metadata.Set && r.MerchantCharges == "" && r.AllowedMerchants == nil {
		return &api.Violation{Field: "body", Reason: "must have at least one field to update", Code: "no_fields_to_update"}
	}
	return nil
}

// allowedMerchant is a merchant who may charge a wallet.
type allowedMerchant struct {
	WalletID   store.ID    `json:"walletId" validate:"required,id" doc:"Wallet of the merchant"`
	LimitKzt   api.Integer `json:"monthlyLimitKzt,omitzero" null:"strict,unless=monthlyLimitCents" validate:"min=1" doc:"Most in a calendar month (UTC), in tiyin; none without it"`
	LimitCents api.Integer `json:"monthlyLimitCents,omitzero" null:"strict,unless=monthlyLimitKzt" validate:"min=1" doc:"The same for a wallet in another currency"`
}

// Check wants at most one limit.
func (m *allowedMerchant) Check() *api.Violation {
	if m.LimitKzt.Set && m.LimitCents.Set {
		return &api.Violation{Field: "monthlyLimitKzt", Reason: "give either monthlyLimitKzt or monthlyLimitCents"}
	}
	return nil
}

type allowedView struct {
	WalletID store.ID `json:"walletId"`
	wire.LimitSum
}

type updateResponse struct {
	OK bool `json:"ok"`
	walletView
}

func (a *Area) updateWallet(c *api.Call, in updateRequest) (updateResponse, error) {
	key, err := a.Personal.Of(c, user(c))
	if err != nil {
		return updateResponse{}, err
	}
	update := wallet.Update{
		ID: in.ID, Name: key.Seal(in.Name.Value),
		SetMetadata: in.Metadata.Set, Metadata: key.Seal(string(in.Metadata.Value)),
		Charges: in.MerchantCharges, SetAllowed: in.AllowedMerchants != nil,
	}
	for _, m := range in.AllowedMerchants {
		update.Allowed = append(update.Allowed, wallet.Allowed{Merchant: m.WalletID, Monthly: ledger.Amount(m.LimitKzt.Value + m.LimitCents.Value)})
		if m.LimitKzt.Set {
			update.LimitsIn = wire.KZT
		}
	}
	done, err := wallet.UpdateWallet.Submit(c, a.Proposer, update)
	return updateResponse{OK: true, walletView: viewOf(done.Wallet, done.Balance, key.Text)}, err
}

type publicView struct {
	ID         store.ID `json:"id"`
	Name       string   `json:"name"`
	Currency   string   `json:"currency"`
	Active     bool     `json:"active"`
	IsMerchant bool     `json:"isMerchant"`
}

func (a *Area) publicWallet(c *api.Call, in walletRequest) (out publicView, err error) {
	err = c.Read(func(v *store.View) error {
		w, ok := wallet.Get(v, c.Actor().Tenant, in.ID)
		if !ok {
			return wallet.ErrNotFound
		}
		out = publicView{ID: w.ID, Name: a.Personal.In(v).Text(w.Name), Currency: w.Currency, Active: w.Status == wallet.Active && !w.Suspended, IsMerchant: w.Merchant}
		return nil
	})
	return out, err
}

type closeResponse struct {
	OK       bool          `json:"ok"`
	WalletID store.ID      `json:"walletId"`
	Status   wallet.Status `json:"status"`
}

func (a *Area) closeWallet(c *api.Call, in walletRequest) (closeResponse, error) {
	_, err := wallet.CloseWallet.Submit(c, a.Proposer, wallet.Close{ID: in.ID})
	return closeResponse{OK: true, WalletID: in.ID, Status: wallet.Closed}, err
}
