package book

import (
	"coffer/fsm/ledger"
	"coffer/store"
)

// A transaction that was posted for a statement line or a payout stores no description. Readers derive one from the party and
// the text of that line or payout. The tables of this file hold the two exceptions.

// describedVersion is the state-machine version from which the ledger API describes such transactions.
const describedVersion = 6

// undescribedHistory is the part of the chain from before describedVersion. Its events have been delivered without a
// description, and the body of an event never changes.
type undescribedHistory struct {
	Through uint64 `cbor:"1,keyasint,omitempty"` // the height of its last entry
}

const undescribedKey = "history"

// hiddenParty marks an erased transaction, whose description must name neither the party nor the text.
type hiddenParty struct {
	Height uint64 `cbor:"1,keyasint"`
}

var (
	undescribed   = store.NewTable("book.undescribed", func(*undescribedHistory) store.ID { return undescribedKey }).Since(describedVersion)
	hiddenParties = store.NewTable("book.hidden_parties", func(h *hiddenParty) store.Uint64 { return store.Uint64(h.Height) }).Since(describedVersion)
)

// IsDescribed reports whether the ledger API describes an entry by its statement line or its payout. Account statements
// describe the older entries too.
func IsDescribed(r store.Reader, f *ledger.Fact) bool {
	history, _ := undescribed.Get(r, undescribedKey)
	return !legacyDescribesNoBankEntries(r) && f.Entry.Index >= history.Through
}

// HidesParty reports whether an entry of a statement line or a payout has been erased.
func HidesParty(r store.Reader, f *ledger.Fact) bool {
	return hiddenParties.Has(r, store.Uint64(f.Entry.Index+1))
}
