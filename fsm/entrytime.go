package fsm

import "coffer/store"

// TimeOfEntry returns the leader's clock in a sealed entry.
func TimeOfEntry(sealed []byte) (store.Time, error) {
	entry, err := OpenEntry(sealed)
	return entry.Time, err
}
