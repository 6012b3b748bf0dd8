package client

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/serial"
	"coffer/store"
)

// App is a tenant with the number of its own user.
type App struct {
	Tenant identity.Tenant `cbor:"1,keyasint"`
	User   uint64          `cbor:"2,keyasint"`
}

const appPlaces serial.Kind = "app"

// Apps lists all apps for AppAt.
var Apps = appPlaces.In(identity.VaultsPay)

// AppAt returns the app behind an entry of Apps.
func AppAt(r store.Reader, entry uint64) App {
	id, _ := appPlaces.Find(r, identity.VaultsPay, entry)
	t, _ := identity.Partner(r, identity.VaultsPay, id)
	return appOf(r, t)
}

func appOf(r store.Reader, t identity.Tenant) App {
	own, _ := holder.Own(r, string(t.ID))
	return App{t, own.Number}
}

// NewApp is the input of CreateApp and FoundApp.
type NewApp struct {
	Name       string              `cbor:"1,keyasint"` // of a company
	Credential identity.NewKey     `cbor:"2,keyasint"`
	DataKey    identity.WrappedKey `cbor:"3,keyasint"` // of its own user
}

// Created is an app with its first credential.
type Created struct {
	App        App        `cbor:"1,keyasint"`
	Credential Credential `cbor:"2,keyasint"`
}

// CreateApp opens another app, whose credential has no scope that the actor lacks.
var CreateApp = fsm.Command[NewApp, Created]{
	Name: "client.create_app/1", Rejects: fsm.Rejections{identity.ErrScopeMissing, fsm.ErrApproverRequired},
	Words: fsm.Words{Act: "create the app “{Name}”", Group: "customers"},
}

func createApp(ctx *fsm.Context, c NewApp) (Created, error) {
	if err := permitForPartner(ctx, c.Credential.Scopes); err != nil {
		return Created{}, err
	}
	ActsAsStaff(ctx, platform)
	if canSpend(c.Credential.Scopes) { // Its issuer could replace it, and a card's clearing is booked even without money.
		if err := approveCredential(ctx, identity.WantedKey{Name: c.Name, Scopes: c.Credential.Scopes}); err != nil {
			return Created{}, err
		}
	}
	latest := AppAt(ctx, uint64(Apps.Len(ctx)))
	t := addApp(ctx, c, latest.Tenant.Number+1)
	credential, err := addCredential(ctx, string(t.ID), c.Credential, identity.IssuedByStaff)
	return Created{appOf(ctx, t), credential}, err
}

func addApp(ctx *fsm.Context, c NewApp, number uint64) identity.Tenant {
	t := identity.OpenPartner(ctx, identity.VaultsPay, c.Name, number)
	Apps.Add(ctx, appPlaces.Assign(ctx, identity.VaultsPay, t.ID))
	holder.Add(ctx, string(t.ID), c.DataKey)
	return t
}

// AppChange is the input of ChangeApp. What is empty stays.
type AppChange struct {
	Number  uint64 `cbor:"1,keyasint"`
	Name    string `cbor:"2,keyasint,omitempty"`
	Suspend bool   `cbor:"3,keyasint,omitempty"`
	Resume  bool   `cbor:"4,keyasint,omitempty"`
}

// ErrFirstApp refuses to suspend the only app that could end a suspension.
var ErrFirstApp = fsm.Reject(fsm.Conflict, "first_app")

// ChangeApp renames an app, or stops or resumes its calls.
var ChangeApp = fsm.Command[AppChange, App]{
	Name: "client.change_app/1", Rejects: fsm.Rejections{identity.ErrScopeMissing, identity.ErrNoPartner, ErrFirstApp},
	Words: fsm.Words{
		Act:          "change app {Number}",
		Group:        "customers",
		VariantField: "Suspend",
		Variants:     map[string]fsm.Words{"true": {Act: "suspend app {Number}"}},
	},
}

func changeApp(ctx *fsm.Context, c AppChange) (App, error) {
	if err := permit(ctx, platform); err != nil {
		return App{}, err
	}
	ActsAsStaff(ctx, platform)
	t, known := identity.PartnerByNumber(ctx, identity.VaultsPay, c.Number)
	switch {
	case !known:
		return App{}, identity.ErrNoPartner
	case c.Suspend && t.ID == Founded(ctx).Tenant:
		return App{}, ErrFirstApp
	case c.Suspend:
		t.SuspendedAt = cmp.Or(t.SuspendedAt, ctx.Now)
	case c.Resume:
		t.SuspendedAt = 0
	}
	t.Name = cmp.Or(c.Name, t.Name)
	identity.SavePartner(ctx, t)
	return appOf(ctx, t), nil
}
