// Package checkpoint keeps the signed heads of the chain's Merkle tree, the public keys
// that they are signed with, and what witnesses have cosigned. It never sees a private key.
package checkpoint

import (
	"errors"

	"coffer/fsm"
	"coffer/ledgerchain"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name:   "checkpoint",
		Tables: fsm.Tables{Unbound: []store.Shape{signers, notes, heads, witnesses}},
		Commands: []fsm.Handler{
			fsm.Handle(Publish, publish), fsm.Handle(Cosign, cosign), fsm.Handle(BeginOrigin, beginOrigin), fsm.Handle(RotateKeys, rotateKeys),
		},
		Invariants: []fsm.Invariant{{Name: "the tree extends the latest checkpoint", Check: treeExtendsLatest}},
	}
}

func treeExtendsLatest(v *store.View) error {
	latest, ok := Latest(v)
	if !ok {
		if heads.Has(v, onlyHead) {
			return errors.New("the latest checkpoint is missing")
		}
		return nil
	}
	return latest.CheckExtended(v, ledgerchain.StoredTiles{State: v})
}
