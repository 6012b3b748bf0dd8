package modules

import (
	"maps"
	"slices"
	"sync"

	"coffer/fsm"
)

// Handlers returns the handlers of all commands of this program, by command name. Callers must not change the map.
var Handlers = sync.OnceValue(func() map[string]fsm.Handler {
	byName := map[string]fsm.Handler{}
	for _, module := range fsm.WithSystem(All()) {
		for _, h := range module.Commands {
			byName[h.Name()] = h
		}
	}
	return byName
})

// GuardOf returns the guard of a command. It is zero if the command has none, or is unknown.
func GuardOf(command string) *fsm.UntypedGuard { return Handlers()[command].Guard() }

// WordsOf returns the texts that people read about a command. They are empty if the command is unknown.
func WordsOf(command string) fsm.Words { return Handlers()[command].Words() }

// GuardedRejections returns the rejections of all commands that can be requested for approval. An approval runs the
// command, so it can fail with any of them. Callers must not change the list.
var GuardedRejections = sync.OnceValue(func() (all fsm.Rejections) {
	for _, name := range slices.Sorted(maps.Keys(Handlers())) {
		if WordsOf(name).RequestTitle != "" {
			all = append(all, Handlers()[name].Rejects()...)
		}
	}
	return all
})
