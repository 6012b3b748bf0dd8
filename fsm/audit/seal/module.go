// Package seal is what operators do to the chain itself: they seal the balances of a period,
// erase openings that a seal covers, and rotate the salt.
package seal

import (
	"coffer/fsm"
	"coffer/store"
)

// Module is the domain for the list of all domains. The ledger's replay checks seals and erasures.
func Module() fsm.Module {
	return fsm.Module{
		Name:     "seal",
		Tables:   fsm.Tables{Unbound: []store.Shape{rotations}},
		Commands: []fsm.Handler{fsm.Handle(ClosePeriod, closePeriod), fsm.Handle(EraseOpenings, eraseOpenings), fsm.Handle(RotateSalt, rotateSalt)},
	}
}

// Appended names the entry that a command has written.
type Appended struct {
	Entry string `cbor:"1,keyasint"`
}
