package book

import (
	"bytes"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Reference is a client's name for a transaction or a hold, which is unique in its ledger for ever.
// Without a text it is none.
type Reference struct {
	Text string `cbor:"1,keyasint,omitempty"`
	// Facts is a keyed hash of all that a repetition must have in common with the first request, but for the date.
	Facts []byte `cbor:"2,keyasint,omitempty"`
}

// used is a reference that has been used up. Holds and transactions have theirs apart.
type used struct {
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

var references = store.NewTable("book.references", func(u *used) store.Pair[store.Text, nameKey] {
	return referenceKey(u.Ledger, u.Reference.Text, u.Hold != "")
}).Since(2).Scattered(store.ByKey)

// ErrReference refuses a reference that something else has.
var ErrReference = fsm.Reject(fsm.Conflict, "reference_conflict")

// ByReference returns the height of the transaction that has a reference in a ledger.
func ByReference(r store.Reader, name, text string) (height uint64, ok bool) {
	u, ok := references.Get(r, referenceKey(name, text, false))
	return u.Height, ok
}

// earlier returns the transaction that a request repeats, or nil for a new one. A day of 0 fits any.
func (ref *Reference) earlier(r store.Reader, name string, day ledger.Day) (*ledger.Fact, error) {
	u, ok := references.Get(r, referenceKey(name, ref.Text, false))
	if !ok {
		return nil, nil
	}
	f := ledger.FactAt(r, u.Height-1)
	if !bytes.Equal(u.Reference.Facts, ref.Facts) || day != 0 && day != f.Day(r) {
		return nil, ErrReference.With(field("reference"), fsm.Text("transactionId", f.TransactionID()))
	}
	return &f, nil
}

// HoldByReference returns the id of the hold that has a reference in a ledger, or none.
func HoldByReference(r store.Reader, name, text string) store.ID {
	u, _ := references.Get(r, referenceKey(name, text, true))
	return u.Hold
}
