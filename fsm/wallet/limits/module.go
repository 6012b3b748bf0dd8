package limits

import (
	"coffer/fsm"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name:   "limits",
		Tables: fsm.Tables{Unbound: []store.Shape{volumes, deposits, windows}},
		Invariants: []fsm.Invariant{
			{Name: "days of a month ascend", Check: daysAscend},
			{Name: "deposit windows add up", Check: windowsAddUp},
		},
	}
}
