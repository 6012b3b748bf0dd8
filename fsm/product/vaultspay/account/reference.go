package account

import (
	"crypto/sha256"

	"coffer/fsm"
	"coffer/store"
)

// References is one kind of names that others give to their messages. Each holds for ever in
// its tenant, with a T that is enough for the first answer. The kind is short and permanent.
type References[T any] string

type reference struct {
	Name   store.Text `cbor:"1,keyasint"`
	Facts  [12]byte   `cbor:"2,keyasint"`
	Answer []byte     `cbor:"3,keyasint"`
}

var references = store.NewTable("account.references", func(r *reference) store.Text { return r.Name }).Scattered(store.ByKey)

// ErrReference answers a reference that was used before with other facts.
var ErrReference = fsm.Reject(fsm.Conflict, "reference_conflict")

// Recall returns what was kept under a reference, and ErrReference if the facts were others.
// Facts that tell of a person come as a keyed hash.
func (k References[T]) Recall(r store.Reader, tenant, text, facts string) (first T, used bool, err error) {
	row, used := references.Get(r, k.name(tenant, text))
	if !used {
		return first, false, nil
	}
	if err := store.Decode(row.Answer, &first); err != nil {
		store.Corrupt("account.references", []byte(row.Name), err)
	}
	if row.Facts != digest(facts) {
		return first, true, ErrReference
	}
	return first, true, nil
}

// Find returns what was kept under a reference, whatever its facts.
func (k References[T]) Find(r store.Reader, tenant, text string) (T, bool) {
	first, used, _ := k.Recall(r, tenant, text, "")
	return first, used
}

// Keep uses a reference up, or replaces its answer. An empty one is none.
func (k References[T]) Keep(ctx *fsm.Context, tenant, text, facts string, answer T) {
	if text != "" {
		references.Put(ctx, reference{k.name(tenant, text), digest(facts), store.Encode(&answer)})
	}
}

// Revise replaces the answer of a reference that is used up, and leaves its facts.
func (k References[T]) Revise(ctx *fsm.Context, tenant, text string, answer T) {
	if row, used := references.Get(ctx, k.name(tenant, text)); used {
		row.Answer = store.Encode(&answer)
		references.Put(ctx, row)
	}
}

// name is not hashed: references that count up are stored side by side.
func (k References[T]) name(tenant, text string) store.Text {
	return store.Text(tenant + "/" + string(k) + "/" + text)
}

func digest(facts string) [12]byte {
	sum := sha256.Sum256([]byte(facts))
	return [12]byte(sum[:])
}
