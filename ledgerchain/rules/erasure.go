package rules

import (
	"fmt"
	"slices"

	"coffer/ledgerchain"
)

// neverErased are the kinds of entries whose content no release has erased.
var neverErased = []string{
	ledgerchain.KindSeal, ledgerchain.KindSaltRotate, ledgerchain.KindEpoch, ledgerchain.KindClosing, ledgerchain.KindCalendar,
	ledgerchain.KindErasure, ledgerchain.KindScreening, ledgerchain.KindAccount, ledgerchain.KindPosting, ledgerchain.KindBankLines,
}

func (b *Books) noteErased(e *Entry) *Fault {
	if slices.Contains(neverErased, e.Kind) {
		return broken("opening_needed", "the content of every "+e.Kind+" entry", "none")
	}
	b.Erased = append(b.Erased, e.Index)
	if !e.IsLost {
		return nil
	}
	if b.IsComplete() {
		b.firstLost = e.Index
	}
	b.lostBelow = e.Index + 1
	return nil
}

// IsErased reports whether an entry that was added has no content.
func (b *Books) IsErased(index uint64) bool {
	_, found := slices.BinarySearch(b.Erased, index)
	return found
}

// ErasedBy returns the indexes of the entries whose content an entry of the kind erasure says is gone.
func ErasedBy(payload []byte) (indexes []uint64) {
	for digits := range ledgerchain.Items(member(member(payload, "private"), ledgerchain.ErasedMember)) {
		if index, isNumber := ledgerchain.ParseInt(digits); isNumber {
			indexes = append(indexes, uint64(index))
		}
	}
	return indexes
}

func (b *Books) recordErasure(e *Entry) *Fault {
	b.RecordsErasures = true
	for _, index := range ErasedBy(e.Payload) {
		if index >= b.given.From && !b.IsErased(index) {
			return broken("erasure_undone", fmt.Sprint("an earlier entry ", index, " without content, because this entry records its erasure"), "no such erased entry")
		}
		b.recorded[index] = true
	}
	return nil
}

func (b *Books) checkErasures() *Fault {
	var sealed uint64
	for _, s := range b.Seals {
		sealed = max(sealed, s.Size)
	}
	if sealed < b.given.From {
		return broken("archived_without_seal", "a seal (an entry with a hash of all balances) that covers the archived entries", "none")
	}
	for _, index := range b.Erased {
		if index >= sealed {
			return broken("erased_without_seal", "a seal (an entry with a hash of all balances) that covers this erased entry", "none").at(index)
		}
		if b.RecordsErasures && !b.recorded[index] {
			return broken("erasure_unsigned", "its content, or an entry that records its erasure", "neither").at(index)
		}
	}
	return nil
}
