package book

import (
	"bytes"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Reference is a client's name for a transaction or a hold. It is permanently unique in its ledger. An empty Text means
// that there is no reference.
type Reference struct {
	Text string `cbor:"1,keyasint,omitempty"`
	// Facts is a keyed hash of everything that a repeated request must have in common with the original, except the date.
	Facts []byte `cbor:"2,keyasint,omitempty"`
}

// usedReference records that a reference is taken. Holds and transactions have separate namespaces.
type usedReference struct {
	Ledger    string    `cbor:"1,keyasint"`
	Reference Reference `cbor:"2,keyasint"`
	Height    uint64    `cbor:"3,keyasint,omitempty"`
	Hold      store.ID  `cbor:"4,keyasint,omitempty"`
}

func referenceKey(name, text string, ofHold bool) store.Pair[store.Text, nameKey] {
	space := "t"
	if ofHold {
		space = "h"
	}
	return store.PairOf(store.Text(name), nameIn(space, text))
}

var references = store.NewTable("book.references", func(u *usedReference) store.Pair[store.Text, nameKey] {
	return referenceKey(u.Ledger, u.Reference.Text, u.Hold != "")
}).Since(2).Scattered(store.ByKeyOnce)

// ErrReference refuses a reference that a different request has already used.
var ErrReference = fsm.Reject(fsm.Conflict, "reference_conflict")

// ByReference returns the height of the transaction that has a reference in a ledger.
func ByReference(r store.Reader, name, text string) (height uint64, ok bool) {
	u, ok := references.Get(r, referenceKey(name, text, false))
	return u.Height, ok
}

// findRepeated returns the transaction that a request repeats, or nil if the reference is new. A day
// of 0 matches any date.
func (ref *Reference) findRepeated(r store.Reader, name string, day ledger.Day) (*ledger.Fact, error) {
	u, ok := references.Get(r, referenceKey(name, ref.Text, false))
	if !ok {
		return nil, nil
	}
	f := ledger.FactAt(r, u.Height-1)
	isRepeat := bytes.Equal(u.Reference.Facts, ref.Facts)
	if isRepeat && day != 0 {
		isRepeat = day == f.Day(r)
	}
	if !isRepeat {
		return nil, ErrReference.With(field("reference"), fsm.Text("transactionId", f.TransactionID()))
	}
	return &f, nil
}

// HoldByReference returns the id of the hold that has a reference in a ledger, or an empty id.
func HoldByReference(r store.Reader, name, text string) store.ID {
	u, _ := references.Get(r, referenceKey(name, text, true))
	return u.Hold
}
