package fsm

import (
	"slices"

	"coffer/store"
)

// Tables are those of a module, by how far a verification can tie their rows to the signed hash chain.
type Tables struct {
	// Bound are those to which the chain commits. A seal has the hash of each such table, which proves its rows until
	// one of them changes. A bound journal has a hash chain of its own. Whatever says who owns how much belongs here,
	// unless it is derived.
	Bound []store.Shape
	// Derived are those whose every row an invariant recomputes from the entries or from bound rows.
	Derived []store.Shape
	// Unbound are all others. A verification checks that they are consistent, and names them as not covered.
	Unbound []store.Shape
	// Underived says, for a bound or unbound table that is mostly derived, which part of it is not.
	Underived map[store.Shape]string
}

// All lists the tables of all three kinds.
func (t Tables) All() []store.Shape { return slices.Concat(t.Bound, t.Derived, t.Unbound) }

// SealedTables lists the tables whose hashes a seal has.
func SealedTables(modules []Module) (tables []store.Shape) {
	for _, module := range WithSystem(modules) {
		tables = append(tables, module.Tables.Bound...)
	}
	return slices.DeleteFunc(tables, store.IsJournal)
}
