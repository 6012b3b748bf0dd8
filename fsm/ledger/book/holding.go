package book

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/store"
)

// holding links a party to an account for the entries above the height From. If the link has ended, Until is the last
// height that it covers. From is zero if the holding was created before version 4.
type holding struct {
	Account store.ID `cbor:"1,keyasint"`
	Party   store.ID `cbor:"2,keyasint"`
	From    uint64   `cbor:"3,keyasint,omitempty" since:"4"`
	Until   uint64   `cbor:"4,keyasint,omitempty" since:"4"`
}

type endedKey = store.Pair[store.ID, store.Pair[store.Uint64, store.ID]]

var (
	holdings      = store.NewTable("book.holdings", func(h *holding) store.Pair[store.ID, store.ID] { return store.PairOf(h.Account, h.Party) }).Since(screening.Since)
	endedHoldings = store.NewTable("book.ended_holdings", func(h *holding) endedKey {
		return store.PairOf(h.Account, store.PairOf(^store.Uint64(h.Until), h.Party))
	}).Since(4)
)

// PartiesOf returns the screening subject ids of the parties that are linked to an account.
func PartiesOf(r store.Reader, account store.ID) (subjects []store.ID) {
	for _, h := range holdings.Scan(r, account, nil) {
		subjects = append(subjects, h.Party)
	}
	return subjects
}

// PartiesAt is like PartiesOf, for the time at which the entry at the given height was booked. A holding from before
// version 4 has no start height, so it counts if its party had been checked by then.
func PartiesAt(r store.Reader, account store.ID, height uint64) (subjects []store.ID) {
	add := func(h *holding) {
		if h.From >= height {
			return
		}
		hasStart := h.From != 0
		if hasStart || screening.WasChecked(r, h.Party, height) {
			subjects = append(subjects, h.Party)
		}
	}
	for _, h := range holdings.Scan(r, account, nil) {
		add(&h)
	}
	for _, h := range endedHoldings.Scan(r, account, nil) {
		if h.Until < height {
			break
		}
		add(&h)
	}
	return subjects
}

// replaceHoldings links the party to p.Accounts, and ends its links to the other accounts in before.
func (p *Party) replaceHoldings(ctx *fsm.Context, before []store.ID) {
	now := ledger.Size(ctx)
	from := map[store.ID]uint64{}
	for _, id := range before {
		h, _ := holdings.Get(ctx, store.PairOf(id, p.Subject))
		from[id] = h.From
		holdings.Delete(ctx, store.PairOf(id, p.Subject))
		if !slices.Contains(p.Accounts, id) && h.From < now {
			h.Until = now
			endedHoldings.Put(ctx, h)
		}
	}
	for _, id := range p.Accounts {
		began, stays := from[id]
		if !stays {
			began = now
		}
		holdings.Put(ctx, holding{Account: id, Party: p.Subject, From: began})
	}
}
