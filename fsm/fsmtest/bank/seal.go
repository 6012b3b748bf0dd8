package bank

import (
	"coffer/fsm"
	"coffer/fsm/audit/seal"
	"coffer/fsm/fsmtest"
	"coffer/fsm/modules"
	"coffer/ledgerchain"
	"coffer/store"
)

// NextSalt is a salt to which every bank may rotate.
var NextSalt, _ = ledgerchain.NewSalt([]byte("the-second-salt-of-all-test-banks"))

// Period is what a seal would commit to now, without the fields that the version in force lacks.
func (b *Bank) Period() (p seal.Period) {
	b.Read(func(v *store.View) {
		p = seal.PeriodOf(v, [32]byte{byte(v.Index())}, modules.All())
		store.Trim(&p, store.VersionOf(v))
	})
	return p
}

// Seal closes the period and returns the id of the entry.
func (b *Bank) Seal() (entry string) {
	b.Helper()
	b.AsNode(func() { entry = fsmtest.Must(b.Machine, seal.ClosePeriod, b.Period()).Entry })
	return entry
}

// Erase seals, and has an operator erase the opening of an entry.
func (b *Bank) Erase(entry string) {
	b.Helper()
	b.Seal()
	By(b, fsm.Actor{Kind: fsm.Operator, ID: "root"}, seal.EraseOpenings, seal.Erasure{Entries: []string{entry}})
}
