package book

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/store"
)

// holding says that a party stands behind an account, for the entries above the height From. One that has
// ended did so up to the height Until. From is zero if the holding is older than version 4.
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

// PartiesOf returns the subjects that stand behind an account.
func PartiesOf(r store.Reader, account store.ID) (subjects []store.ID) {
	for _, h := range holdings.Scan(r, account, nil) {
		subjects = append(subjects, h.Party)
	}
	return subjects
}

// PartiesAt returns the subjects that stood behind an account when the entry at a height was booked. Of a holding
// that is older than version 4 it knows only that its party had been checked by then.
func PartiesAt(r store.Reader, account store.ID, height uint64) (subjects []store.ID) {
	add := func(h *holding) {
		if h.From < height && (h.From != 0 || screening.WasChecked(r, h.Party, height)) {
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

// replaceHoldings lets a party stand behind its accounts in place of those that it had before.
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
