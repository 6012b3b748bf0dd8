package client

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/serial"
	"coffer/fsm/settings"
	"coffer/store"
)

// Founding names the operator's own app, and the credential that the nodes' secrets make.
type Founding struct {
	Tenant store.ID `cbor:"1,keyasint"`
	Key    store.ID `cbor:"2,keyasint"`
	Hash   string   `cbor:"3,keyasint"` // outlives the credential, so that a deleted one stays deleted
}

var foundings = store.NewTable("client.founding", func(*Founding) store.ID { return "first" })

// Founded returns the founding; it is zero until somebody has logged in.
func Founded(r store.Reader) Founding {
	f, _ := foundings.Get(r, "first")
	return f
}

// Outdated tells that FoundApp would change something with a hash of secrets.
func Outdated(r store.Reader, hash string) bool {
	return Founded(r).Hash != hash || identity.NumberFree(r, uint64(settings.FirstApp.Of(r)))
}

// FoundApp opens the first app, or brings its number and credential up to date. Only nodes may.
var FoundApp = fsm.Command[NewApp, Created]{
	Name: "client.found_app/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted, identity.ErrTooManyKeys},
	Words: fsm.Words{Title: "New app", Act: "create the app “{Name}”", Group: "customers"},
}

func foundApp(ctx *fsm.Context, c NewApp) (Created, error) {
	if ctx.Actor.Kind != fsm.Node {
		return Created{}, fsm.ErrNotPermitted
	}
	t, f := firstApp(ctx, c), Founded(ctx)
	if f.Hash == c.Credential.Hash {
		k, _ := identity.FindKey(ctx, f.Key)
		return Created{appOf(ctx, t), Credential{serial.Of(ctx, f.Key), k}}, nil
	}
	_ = endCredential(ctx, string(t.ID), f.Key) // there may be none
	c.Credential.Scopes = Scopes
	credential, err := addCredential(ctx, string(t.ID), c.Credential, 0) // It is the staff's own, and RefuseFirst limits it.
	foundings.Put(ctx, Founding{t.ID, credential.Key.ID, c.Credential.Hash})
	return Created{appOf(ctx, t), credential}, err
}

// firstApp has the number of the settings, unless another partner has that.
func firstApp(ctx *fsm.Context, c NewApp) identity.Tenant {
	number := uint64(settings.FirstApp.Of(ctx))
	t, founded := identity.Partner(ctx, identity.VaultsPay, Founded(ctx).Tenant)
	if !founded {
		return addApp(ctx, c, number)
	}
	if identity.NumberFree(ctx, number) {
		t.Number = number
		identity.SavePartner(ctx, t)
	}
	return t
}
