package book

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// holdDetail stores the optional data of a hold. A hold without such data has no row.
type holdDetail struct {
	Hold  store.ID `cbor:"1,keyasint"`
	Texts Texts    `cbor:"2,keyasint,omitempty"`
	// Placed holds the original terms of an adjusted hold. Events from before the first adjustment show these terms.
	Placed Terms `cbor:"3,keyasint,omitempty"`
	// Screening must be clear for each capture and each increase.
	Screening store.ID `cbor:"4,keyasint,omitempty"`
	// Payout is the payout that owns the hold. Only that payout can end the hold.
	Payout store.ID `cbor:"5,keyasint,omitempty"`
	// Fee is set on the hold of a payout that has a fee.
	Fee FeeRecord `cbor:"6,keyasint,omitempty" since:"6"`
}

type holdTag struct {
	Tag       store.Bytes16 `cbor:"1,keyasint"`
	CreatedAt store.Time    `cbor:"2,keyasint"`
	Hold      store.ID      `cbor:"3,keyasint"`
}

// key sorts the holds with one tag in the order of ledger.Holds, so both give the same cursors.
func (t *holdTag) key() store.Pair[store.Bytes16, store.Pair[store.Time, store.ID]] {
	return store.PairOf(t.Tag, store.PairOf(t.CreatedAt, t.Hold))
}

var (
	holdDetails = store.NewTable("book.hold_details", func(d *holdDetail) store.ID { return d.Hold }).Since(3)
	holdTags    = store.NewTable("book.hold_tags", (*holdTag).key).Since(3).Scattered(store.ByScan)
)

func storeHoldDetails(ctx *fsm.Context, h *ledger.Hold, p *Placing) {
	if p.Texts.Sealed != "" || p.Screening != "" {
		holdDetails.Put(ctx, holdDetail{Hold: h.ID, Texts: p.Texts, Screening: p.Screening})
	}
	for _, tag := range p.Texts.Tags {
		holdTags.Put(ctx, holdTag{Tag: tag, CreatedAt: h.CreatedAt, Hold: h.ID})
	}
}

// HoldFilter selects holds of a ledger. An empty field matches all holds.
type HoldFilter struct {
	Ledger    Ledger
	Account   store.ID // the account on which the money is reserved
	Credit    store.ID // the account that the hold pays to; requires ledger.ListsHoldsByCredit
	Status    ledger.HoldStatus
	Reference string
	Tags      []store.Bytes16
	Order     store.Order // holds are sorted by the time at which they were placed
	After     store.Cursor
}

// SearchHolds iterates over the holds that may match the filter. It yields nil for each one that does not match, so
// that the caller can limit its work.
func SearchHolds(r store.Reader, want HoldFilter) iter.Seq2[store.Cursor, *ledger.Hold] {
	return func(yield func(store.Cursor, *ledger.Hold) bool) {
		for at, h := range want.candidates(r) {
			found := &h
			if !want.matches(r, found) {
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
			if found && len(want.After) == 0 { // A single hold is always on the first page.
				yield(nil, h)
			}
		case len(want.Tags) > 0:
			for at, tag := range holdTags.ScanIn(want.Order, r, want.Tags[0], want.After) {
				h, _ := ledger.HoldOf(r, tag.Hold)
				if !yield(at, h) {
					return
				}
			}
		case want.Credit != "" && want.Account == "":
			ledger.HoldsPaying(want.Order, r, want.Credit, want.Status == ledger.Held, want.After)(yield)
		default:
			ledger.HoldsIn(want.Order, r, want.Ledger.Name, want.Account, want.After)(yield)
		}
	}
}

func (want *HoldFilter) matches(r store.Reader, h *ledger.Hold) bool {
	switch {
	case want.Account != "" && h.Account != want.Account,
		want.Credit != "" && h.Credit != want.Credit,
		want.Status != "" && h.Status != want.Status,
		want.Reference != "" && h.Reference != want.Reference:
		return false
	case len(want.Tags) == 0:
		return true
	}
	detail, _ := holdDetails.Get(r, h.ID)
	return h.Tenant == want.Ledger.Name && detail.Texts.hasTags(want.Tags)
}
