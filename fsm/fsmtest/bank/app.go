package bank

import (
	"coffer/fsm"
	"coffer/fsm/identity"
)

// App is a tenant of VaultsPay with two credentials.
type App struct {
	*Bank
	Tenant         identity.Tenant
	Server, Second fsm.Actor
}

// NewApp makes one, and acts as its server from now on.
func (b *Bank) NewApp() *App {
	b.Helper()
	operator := fsm.Actor{Kind: fsm.Operator, ID: "ana", Tenant: identity.VaultsPay}
	a := &App{Bank: b, Tenant: By(b, operator, identity.AddPartner, identity.NewPartner{Name: "Example LLC"})}
	scopes := []string{"read", "issuing", "transfer", "reveal", "cardpage", "fulfilment", "kyc", "treasury", "network", "admin"}
	for _, who := range []*fsm.Actor{&a.Server, &a.Second} {
		k := By(b, operator, identity.IssuePartnerKey, identity.NewPartnerKey{Partner: a.Tenant.ID, Key: identity.NewKey{Prefix: "cid", Hash: "proof", Scopes: scopes}})
		*who = k.Actor()
	}
	b.As(a.Server)
	return a
}
