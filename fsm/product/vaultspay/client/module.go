// Package client keeps how the servers of partners get in: apps, their credentials and
// refresh tokens, the nonces that they have used, and the key for which they encrypt.
//
// An app is a partner tenant of identity.VaultsPay, and a credential one of its API keys.
package client

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name:   "client",
		Tables: fsm.Tables{Unbound: []store.Shape{foundings, logins, nonces, keyRings}},
		Commands: []fsm.Handler{
			fsm.Handle(FoundApp, foundApp), fsm.Handle(CreateApp, createApp), fsm.Handle(ChangeApp, changeApp),
			fsm.Handle(CreateCredential, createCredential), fsm.Handle(DeleteCredential, deleteCredential),
			fsm.Handle(ReplaceCredential, replaceCredential), fsm.Handle(ResetApp, resetApp),
			fsm.Handle(LogIn, logIn), fsm.Handle(Refresh, refresh), fsm.Handle(ClaimNonce, claimNonce), fsm.Handle(UseKeyPair, useKeyPair),
		},
		Listens:    []fsm.Listener{fsm.ChecksSwitchedOn.Listen(markSeenCredentials), fsm.StateRestored.Listen(endOrphanedLogins)},
		Invariants: []fsm.Invariant{{Name: "refresh tokens belong to credentials", Check: tokenOwners}},
	}
}

func tokenOwners(v *store.View) error {
	for _, l := range logins.Scan(v, store.All{}, nil) {
		if k, known := identity.FindKey(v, l.Key); !known || k.RevokedAt != 0 || len(l.Tokens) > MaxTokens {
			return fmt.Errorf("credential %s has %d refresh tokens: known %v, deleted %v", l.Key, len(l.Tokens), known, k.RevokedAt != 0)
		}
	}
	return nil
}
