package bank

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/client"
)

// App is a tenant of VaultsPay with two credentials.
type App struct {
	*Bank
	Tenant         identity.Tenant
	Own            uint64 // number of its own user
	Server, Second fsm.Actor
}

// NewApp makes one, and acts as its server from now on. The first is the operator's, whose
// server has the scope platform beside all others.
func (b *Bank) NewApp() *App {
	b.Helper()
	app := client.NewApp{Name: "Example LLC", Credential: identity.NewKey{Hash: "proof", Scopes: client.Scopes[:len(client.Scopes)-1]}}
	v := b.View()
	first, founded := identity.FindKey(v, client.Founded(v).Key)
	v.Close()
	who, open := fsm.Actor{Kind: fsm.Node, ID: "node-1"}, client.FoundApp
	if founded {
		who, open = first.Actor(), client.CreateApp
	}
	made := By(b, who, open, app)
	b.As(made.Credential.Key.Actor())
	second := By(b, b.Actor, client.CreateCredential, app.Credential)
	return &App{b, made.App.Tenant, made.App.User, b.Actor, second.Key.Actor()}
}
