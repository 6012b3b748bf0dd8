package ledger

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/store"
)

// backfill is how far the history of the built-in ledgers has been entered into stretches, journals and
// turnovers, after an upgrade or a change of the time zone. Until that has reached the end of the chain,
// their new entries wait for it too. Named accounts have their own dates, and never need it.
type backfill struct {
	Height uint64 `cbor:"1,keyasint,omitempty"` // of the last entry that is done
	Done   bool   `cbor:"2,keyasint,omitempty"`
	Hold   []byte `cbor:"3,keyasint,omitempty"` // cursor of the last hold that has its tenant
	Stale  uint64 `cbor:"4,keyasint,omitempty"` // tables that still have rows of the zone before
	Cursor []byte `cbor:"5,keyasint,omitempty"` // in the last of those
}

const backfillKey = "lines"

var backfills = store.NewTable("ledger.backfill", func(*backfill) store.ID { return backfillKey }).Since(2)

// backfillStep is how many entries, and how many rows of each table, one command works on.
const backfillStep = 1024

// Indexed reports whether lines, journals and turnovers hold every entry.
func Indexed(r store.Reader) bool {
	if b, begun := backfills.Get(r, backfillKey); begun {
		return b.Done
	}
	return fsm.BeganAt(r) >= 2
}

// Listed reports whether the lists of accounts and holds can be read. Named accounts need no more.
func Listed(r store.Reader) bool {
	return builtIn.Ready(r) && holdsOfTenant.Ready(r) && holdsOfAccount.Ready(r)
}

// Ready reports whether the history of the built-in ledgers can be read too. That takes a while after an
// upgrade and after a change of the time zone.
func Ready(r store.Reader) bool {
	return Indexed(r) && Listed(r) && CalendarOf(r).Zone == settings.Timezone.Of(r)
}

// ErrNotReady answers a read that needs Ready.
var ErrNotReady = fsm.Reject(fsm.Unavailable, "history_not_indexed")

// IndexLines takes one step of the backfill. The leader repeats it until all is Indexed.
var IndexLines = fsm.Command[fsm.Nothing, fsm.Nothing]{Name: "ledger.index_lines/1", Since: 2, Rejects: fsm.Rejections{fsm.ErrNotPermitted}}

func indexLines(ctx *fsm.Context, _ fsm.Nothing) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	if !Indexed(ctx) {
		b, _ := backfills.Get(ctx, backfillKey)
		b.step(ctx)
	}
	return fsm.Nothing{}, nil
}

// indexAnew begins the backfill again. A short history is done at once.
func indexAnew(ctx *fsm.Context) {
	b := backfill{Stale: staleTables}
	b.step(ctx)
}

func (b *backfill) step(ctx *fsm.Context) {
	ctx.Bulk()
	for b.Stale > 0 && b.wipe(ctx) {
		b.Stale--
		b.Cursor = nil
	}
	if b.Stale == 0 {
		b.enter(ctx)
		b.Done = b.claimHolds(ctx) && b.Height == Size(ctx)
	}
	backfills.Put(ctx, *b)
}

func (b *backfill) enter(ctx *fsm.Context) {
	var turnover Turnover
	defer turnover.store(ctx)
	var page journalPage
	defer page.store(ctx)
	calendar := CalendarOf(ctx)
	// The archive has no entry of a built-in ledger here, since closing one fixes the time zone.
	b.Height = max(b.Height, EntriesHistory.Journal.First(ctx))
	for end := min(Size(ctx), b.Height+backfillStep); b.Height < end; b.Height++ {
		f := BookedAt(ctx, b.Height)
		if len(f.Legs) == 0 || IsOwn(f.Legs[0].Account) {
			continue
		}
		at := Position{f.DayIn(calendar), b.Height + 1}
		for i, leg := range f.Legs {
			a, _ := accounts.Get(ctx, leg.Account)
			a.index(ctx, at, leg.Net)
			turnover.add(ctx, &a, at.Day, leg.Net)
			accounts.Amend(ctx, &a)
			if i == 0 {
				page.enter(ctx, a.Tenant, at)
			}
		}
	}
}

const staleTables = 5

// wipe takes the next rows of the built-in ledgers out of one table, and tells that none is left there.
func (b *backfill) wipe(ctx *fsm.Context) bool {
	switch b.Stale {
	case 5:
		return sweep(ctx, stretches, &b.Cursor, func(p placed) {
			if !IsOwn(p.Account) {
				stretches.Delete(ctx, keyOfStretch(p.Account, p.Stretch.Day, p.Number))
			}
		})
	case 4:
		return sweep(ctx, dayBlocks, &b.Cursor, func(d dayBlock) {
			if !IsOwn(d.Account) {
				dayBlocks.Delete(ctx, store.PairOf(d.Account, store.Uint64(d.Number)))
			}
		})
	case 3:
		return sweep(ctx, journals, &b.Cursor, func(p journalPage) {
			if !namesAccounts(ctx, p.Tenant) {
				journals.Delete(ctx, p.key())
			}
		})
	case 2:
		return sweep(ctx, turnovers, &b.Cursor, func(t Turnover) {
			if !namesAccounts(ctx, t.Tenant) {
				turnovers.Delete(ctx, t.key())
			}
		})
	}
	return sweep(ctx, accounts, &b.Cursor, func(a Account) {
		if a.Code != Own && a.Newest.Lines > 0 {
			a.Newest = Stretch{}
			accounts.Put(ctx, a)
		}
	})
}

// claimHolds gives the next holds their tenant, which version 1 does not store, and tells that none is left.
func (b *backfill) claimHolds(ctx *fsm.Context) bool {
	return sweep(ctx, holds, &b.Hold, func(h Hold) {
		if h.Tenant == "" {
			a, _ := accounts.Get(ctx, h.Account)
			h.Tenant = a.Tenant
			holds.Put(ctx, h)
		}
	})
}

// sweep hands the next rows behind a cursor to act, which may change them, and tells that they were the last.
func sweep[K store.Key[K], T any](ctx *fsm.Context, table *store.Table[K, T], cursor *[]byte, act func(T)) bool {
	var step []T
	for at, row := range table.Scan(ctx, store.All{}, *cursor) {
		*cursor = slices.Clone(at)
		step = append(step, row)
		if len(step) == backfillStep {
			break
		}
	}
	for _, row := range step {
		act(row)
	}
	return len(step) < backfillStep
}
