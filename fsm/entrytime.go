package fsm

import "coffer/store"

// TimeOfEntry decodes a log entry, and returns the time that the leader wrote into it.
func TimeOfEntry(sealed []byte) (store.Time, error) {
	entry, err := OpenEntry(sealed)
	return entry.Time, err
}
