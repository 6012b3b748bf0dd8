package fsm

import (
	"slices"

	"coffer/store"
)

// Tables lists the tables of a module, grouped by how far a verification can tie their rows to the signed hash chain.
type Tables struct {
	// Bound lists the tables to which the chain commits. A seal contains the hash of each such table, which proves its rows
	// until one of them changes. A bound journal has a hash chain of its own instead. Any table that says who owns how much
	// belongs here, unless it is derived.
	Bound []store.Shape
	// Derived lists the tables in which an invariant recomputes every row from the chain's entries or from bound rows.
	Derived []store.Shape
	// Unbound lists all other tables. A verification checks that they are consistent, and reports that the chain does not
	// cover them.
	Unbound []store.Shape
	// Underived is for bound or unbound tables whose content can mostly be recomputed. It describes the part that cannot,
	// for the report of a verification.
	Underived map[store.Shape]string
}

// All lists the tables of all three kinds.
func (t Tables) All() []store.Shape { return slices.Concat(t.Bound, t.Derived, t.Unbound) }

// SealedTables returns the tables whose hashes a seal contains. These are the bound tables of all modules, except journals.
func SealedTables(modules []Module) (tables []store.Shape) {
	for _, module := range WithSystem(modules) {
		tables = append(tables, module.Tables.Bound...)
	}
	return slices.DeleteFunc(tables, store.IsJournal)
}
