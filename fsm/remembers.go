package fsm

import "coffer/store"

// Remembers reports whether a request of this id would be answered from the request table,
// given how long ids are remembered, in microseconds.
func Remembers(v *store.View, id RequestID, retention int64) bool {
	row, found := recall(v, id)
	return found && row.At.Add(retention) > v.Applied().Elapsed
}
