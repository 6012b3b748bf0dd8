// Package risk scores card charges with a model that a bank has trained on its own charges.
//
// A charge is described by a few whole numbers, its Inputs. They come from two small states: the Habits of the card's
// owner, and the Record of the merchant. A Model adds up one leaf of each of its trees, and maps that sum to a score
// from 0 to 100. No step uses a float, so every node gets the same score. Training happens outside the state
// machine, and computes its inputs with the same functions.
package risk

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name:     "risk",
		Tables:   fsm.Tables{Unbound: []store.Shape{owners, merchants, installed, tallies}},
		Commands: []fsm.Handler{fsm.Handle(Install, install), fsm.Handle(Remove, remove)},
		Listens:  []fsm.Listener{identity.AccountDeleted.Listen(forget)},
	}
}
