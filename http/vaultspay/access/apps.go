package access

import (
	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/client"
	"coffer/http/api"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

func (d *Door) appRoutes() []api.Route {
	return []api.Route{
		api.Post("/apps", d.createApp, api.Spec{Summary: "Create an app", Scope: wire.Platform, Rejections: client.CreateApp.Rejects}),
		api.Get("/apps", listApps, api.Spec{Summary: "List apps", Scope: wire.Platform}),
		api.Patch("/apps/{id}", d.changeApp, api.Spec{Summary: "Rename, suspend or resume an app", Scope: wire.Platform, Rejections: client.ChangeApp.Rejects}),
	}
}

const active, suspended = "ACTIVE", "SUSPENDED"

type appView struct {
	ID         uint64          `json:"id" doc:"Its x-device-id"`
	Name       string          `json:"name"`
	Status     string          `json:"status" validate:"oneof=ACTIVE SUSPENDED"`
	User       uint64          `json:"userId" doc:"The app's own user"`
	Credential *credentialView `json:"credential,omitzero" doc:"Of a new app"`
}

func appOf(a client.App) appView {
	view := appView{ID: a.Tenant.Number, Name: a.Tenant.Name, Status: active, User: a.User}
	if a.Tenant.SuspendedAt != 0 {
		view.Status = suspended
	}
	return view
}

type appRequest struct {
	Name   string   `json:"name" mod:"trim" validate:"required,max=120"`
	Scopes []string `json:"scopes" null:"strict" validate:"omitempty,min=1,max=11,unique,dive,oneof=read issuing transfer reveal cardpage fulfilment kyc treasury network admin platform" doc:"All but treasury, network and platform unless given"`
}

// scopesOfApp returns the scopes of an app's first credential, which are the usual ones unless the request names any.
func scopesOfApp(named []string) []string {
	if named != nil {
		return named
	}
	return []string{wire.Read, wire.Issuing, wire.Transfer, wire.Reveal, wire.CardPage, wire.Fulfilment, wire.KYC, wire.Admin}
}

func (d *Door) createApp(c *api.Call, in appRequest) (appView, error) {
	in.Scopes = scopesOfApp(in.Scopes)
	secret, err := d.Tokens.New(secretPrefix, secretBytes)
	if err != nil {
		return appView{}, err
	}
	_, key, err := d.Personal.Draw(c)
	if err != nil {
		return appView{}, err
	}
	made, err := client.CreateApp.Submit(c, d.Proposer, client.NewApp{
		Name: in.Name, DataKey: key, Credential: identity.NewKey{Name: in.Name, Scopes: in.Scopes, Hash: d.Tokens.Hash(secret)},
	})
	view := appOf(made.App)
	view.Credential = new(d.credentialOf(made.Credential, secret))
	return view, err
}

func listApps(c *api.Call, in wire.Paging) (out wire.List[appView], err error) {
	err = c.Read(func(v *store.View) error {
		out, err = wire.Page(c, v, in, wire.Rows[client.App]{
			List: client.Apps,
			Get:  func(entry uint64) client.App { return client.AppAt(v, entry) },
			At:   func(a client.App) store.Time { return a.Tenant.CreatedAt },
		}, appOf)
		return err
	})
	return out, err
}

type appChange struct {
	wire.ByID
	Name   api.Optional[string] `json:"name" mod:"trim" validate:"min=1,max=120"`
	Status api.Optional[string] `json:"status" validate:"oneof=ACTIVE SUSPENDED"`
}

// AcceptsUnknown lets nothing stand in the way of a suspension.
func (in *appChange) AcceptsUnknown([]string) bool { return in.Status.Value == "SUSPENDED" }

func (d *Door) changeApp(c *api.Call, in appChange) (appView, error) {
	app, err := client.ChangeApp.Submit(c, d.Proposer, client.AppChange{
		Number: uint64(in.ID), Name: in.Name.Value, Suspend: in.Status.Value == suspended, Resume: in.Status.Value == active,
	})
	return appOf(app), err
}
