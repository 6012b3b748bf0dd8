package personal

import (
	"strings"

	"coffer/fsm/identity"
	"coffer/http/api/secret"
	"coffer/store"
)

// Reader reads personal data in one view, and is good as long as the view. It is
// for one goroutine.
type Reader struct {
	// Auditor reads the data of people who have left, too, as long as it is kept.
	Auditor bool

	keys   *Keys
	view   *store.View
	opened map[string]*secret.Key // nil for those that are destroyed or locked
}

// In returns a reader of a view.
func (k *Keys) In(v *store.View) *Reader {
	return &Reader{keys: k, view: v, opened: map[string]*secret.Key{}}
}

// Text returns a text as it was written. It is empty once its key is destroyed. What
// the state machine has written itself was never encrypted.
func (r *Reader) Text(stored string) string {
	text, err := r.Open(stored)
	if err != nil {
		panic(err) // better no answer than one without names
	}
	return text
}

// Open is Text for work outside a request. It fails where this node lacks the data key.
func (r *Reader) Open(stored string) (string, error) {
	id, sealed := secret.KeyOf(stored)
	if !sealed {
		return stored, nil
	}
	key, err := r.key(id)
	if key == nil {
		return "", err
	}
	text, err := key.Open(stored)
	if err != nil {
		store.Corrupt("identity.data_keys", []byte(id), err)
	}
	return text, nil
}

// From returns address and program of where somebody has asked from.
func (r *Reader) From(stored string) (address, program string) {
	address, program, _ = strings.Cut(r.Text(stored), " ")
	return address, program
}

func (r *Reader) key(id string) (key *secret.Key, err error) {
	if key, known := r.opened[id]; known {
		return key, nil
	}
	row, found := identity.FindDataKey(r.view, store.ID(id))
	if found && (row.LockedAt == 0 || r.Auditor) {
		if key, err = r.keys.unwrap(r.view, row); err != nil {
			return nil, err
		}
	}
	r.opened[id] = key
	return key, nil
}
