package fsm

import "coffer/store"

// Remembers reports whether the outcome of a request with this id is still stored, so that a retry would not run again.
// retention is how long outcomes are kept, in microseconds.
func Remembers(v *store.View, id RequestID, retention int64) bool {
	row, found := recall(v, id)
	return found && row.At.Add(retention) > v.Applied().Elapsed
}
