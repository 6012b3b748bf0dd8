package settings

import (
	"coffer/fsm"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name:     "settings",
		Tables:   fsm.Tables{Unbound: []store.Shape{values, history, fixings, configurations}},
		Commands: []fsm.Handler{fsm.Handle(UpdateSettings, update), fsm.Handle(RecordConfiguration, recordConfiguration)},
	}
}
