package modules_test

import (
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/client"
	"coffer/store"
)

// clients makes the first app, so it comes before all that make one.
func clients(b *bank.Bank) {
	defer b.As(b.Actor)
	first, other := b.NewApp(), b.NewApp()
	b.As(first.Server)
	token := client.Token{App: other.Tenant.Number, Key: store.ID(other.Server.ID), Hash: "token"}
	fsmtest.Must(b.Machine, client.LogIn, client.Login{Token: token, Attempt: identity.Attempt{Known: true, Visit: store.Bytes16{17}}})
	fsmtest.Must(b.Machine, client.Refresh, token)
	fsmtest.Must(b.Machine, client.ClaimNonce, client.Nonce{Name: store.Bytes16{1}})
	fsmtest.Must(b.Machine, client.UseKeyPair, client.KeyPair{Public: "public", Private: "sealed"})
	fsmtest.Must(b.Machine, client.DeleteCredential, client.Deletion{Number: 2})
	fsmtest.Must(b.Machine, client.ChangeApp, client.AppChange{Number: other.Tenant.Number, Name: "Stopped LLC", Suspend: true})
}
