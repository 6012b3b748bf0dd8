package serial

import (
	"coffer/fsm"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{Name: "serial", Tables: fsm.Tables{Unbound: []store.Shape{counters, aliases, places}}}
}
