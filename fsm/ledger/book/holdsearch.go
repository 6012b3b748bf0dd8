package book

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// holdDetail is what only some holds have.
type holdDetail struct {
	Hold  store.ID `cbor:"1,keyasint"`
	Texts Texts    `cbor:"2,keyasint,omitempty"`
	// Placed are the first terms of a hold that was adjusted. The events before that show them.
	Placed Terms `cbor:"3,keyasint,omitempty"`
	// Screening must be clear for each capture and each raise.
	Screening store.ID `cbor:"4,keyasint,omitempty"`
	// Payout alone can end the hold.
	Payout store.ID `cbor:"5,keyasint,omitempty"`
}

type holdTag struct {
	Tag       store.Bytes16 `cbor:"1,keyasint"`
	CreatedAt store.Time    `cbor:"2,keyasint"`
	Hold      store.ID      `cbor:"3,keyasint"`
}

// key sorts the holds of a tag as ledger.Holds does, and gives the same cursors.
func (t *holdTag) key() store.Pair[store.Bytes16, store.Pair[store.Time, store.ID]] {
	return store.PairOf(t.Tag, store.PairOf(t.CreatedAt, t.Hold))
}

var (
	holdDetails = store.NewTable("book.hold_details", func(d *holdDetail) store.ID { return d.Hold }).Since(3)
	holdTags    = store.NewTable("book.hold_tags", (*holdTag).key).Since(3).Scattered(store.ByScan)
)

func keepHoldDetails(ctx *fsm.Context, h *ledger.Hold, p *Placing) {
	if p.Texts.Sealed != "" || p.Screening != "" {
		holdDetails.Put(ctx, holdDetail{Hold: h.ID, Texts: p.Texts, Screening: p.Screening})
	}
	for _, tag := range p.Texts.Tags {
		holdTags.Put(ctx, holdTag{Tag: tag, CreatedAt: h.CreatedAt, Hold: h.ID})
	}
}

// HoldFilter chooses holds of a ledger. What is empty chooses all.
type HoldFilter struct {
	Ledger    Ledger
	Account   store.ID // on which the money is reserved
	Status    ledger.HoldStatus
	Reference string
	Tags      []store.Bytes16
	Order     store.Order // of their placing
	After     store.Cursor
}

// SearchHolds visits candidates, with nil for one that does not fit, so that the caller can bound its work.
func SearchHolds(r store.Reader, want HoldFilter) iter.Seq2[store.Cursor, *ledger.Hold] {
	return func(yield func(store.Cursor, *ledger.Hold) bool) {
		for at, h := range want.candidates(r) {
			found := &h
			if !want.fits(r, found) {
				found = nil
			}
			if !yield(at, found) {
				return
			}
		}
	}
}

func (want *HoldFilter) candidates(r store.Reader) iter.Seq2[store.Cursor, ledger.Hold] {
	return func(yield func(store.Cursor, ledger.Hold) bool) {
		switch {
		case want.Reference != "" && !want.Ledger.BuiltIn():
			h, found := ledger.HoldOf(r, HoldByReference(r, want.Ledger.Name, want.Reference))
			if found && len(want.After) == 0 { // One hold fills no page, so no cursor leads to it.
				yield(nil, h)
			}
		case len(want.Tags) > 0:
			for at, tag := range holdTags.ScanIn(want.Order, r, want.Tags[0], want.After) {
				h, _ := ledger.HoldOf(r, tag.Hold)
				if !yield(at, h) {
					return
				}
			}
		default:
			ledger.HoldsIn(want.Order, r, want.Ledger.Name, want.Account, want.After)(yield)
		}
	}
}

func (want *HoldFilter) fits(r store.Reader, h *ledger.Hold) bool {
	switch {
	case want.Account != "" && h.Account != want.Account,
		want.Status != "" && h.Status != want.Status,
		want.Reference != "" && h.Reference != want.Reference:
		return false
	case len(want.Tags) == 0:
		return true
	}
	more, _ := holdDetails.Get(r, h.ID)
	return h.Tenant == want.Ledger.Name && more.Texts.have(want.Tags)
}
