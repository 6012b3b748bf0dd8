package ledger

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/store"
)

// backfill records the progress of indexing the history of the built-in ledgers into stretches, journals and turnovers.
// That work is needed after an upgrade from version 1, and after a change of the time zone. Until it has reached the end
// of the chain, new entries of these ledgers are not indexed when they are posted, but are left to the backfill too.
// Entries on named accounts carry their own value dates, so they never need a backfill.
type backfill struct {
	Height uint64 `cbor:"1,keyasint,omitempty"` // of the last entry that has been indexed
	Done   bool   `cbor:"2,keyasint,omitempty"`
	Hold   []byte `cbor:"3,keyasint,omitempty"` // cursor of the last hold that claimHolds has visited
	Stale  uint64 `cbor:"4,keyasint,omitempty"` // number of tables that still have rows dated in the previous zone
	Cursor []byte `cbor:"5,keyasint,omitempty"` // how far wipe has come in the table that it is clearing
}

const backfillKey = "lines"

var backfills = store.NewTable("ledger.backfill", func(*backfill) store.ID { return backfillKey }).Since(2)

// backfillStep is how many entries, and how many rows of each table, one command works on.
const backfillStep = 1024

// Indexed reports whether the account lines, journals and turnovers cover every entry of the chain.
func Indexed(r store.Reader) bool {
	if b, begun := backfills.Get(r, backfillKey); begun {
		return b.Done
	}
	return !legacyBeganWithoutLines(r)
}

// Listed reports whether the indexes that list accounts and holds are built. For a ledger of named accounts this is
// enough, even where a function says that it requires Ready, because such a ledger needs no backfill.
func Listed(r store.Reader) bool {
	return builtIn.Ready(r) && holdsOfTenant.Ready(r) && holdsOfAccount.Ready(r)
}

// Ready reports whether the lists of accounts and holds, and also the history of the built-in ledgers, can be read. It is
// false for a while after an upgrade and after a change of the time zone, until the backfill has finished.
func Ready(r store.Reader) bool {
	return Indexed(r) && Listed(r) && CalendarOf(r).Zone == settings.Timezone.Of(r)
}

// ErrNotReady rejects a request that needs the history while Ready is false.
var ErrNotReady = fsm.Reject(fsm.Unavailable, "history_not_indexed")

// IndexLines runs one step of the backfill. The leader repeats the command until Indexed is true, and then for as long as
// LacksBackdated is true.
var IndexLines = fsm.Command[fsm.Nothing, fsm.Nothing]{Name: "ledger.index_lines/1", Since: 2, Rejects: fsm.Rejections{fsm.ErrNotPermitted}}

func indexLines(ctx *fsm.Context, _ fsm.Nothing) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	if !Indexed(ctx) {
		b, _ := backfills.Get(ctx, backfillKey)
		b.step(ctx)
	} else if LacksBackdated(ctx) {
		fillBackdated(ctx)
	}
	return fsm.Nothing{}, nil
}

// indexAnew restarts the backfill, which first removes the existing index of the built-in ledgers. It runs the first step
// at once, and for a short history that step does all the work.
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
	// Archived entries can be skipped, because during a backfill none of them belongs to a built-in ledger. Such an entry
	// is archived only after its period is closed, and closing a built-in ledger fixes the time zone.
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

// wipe removes the index data of the built-in ledgers from the next rows of the table that b.Stale selects. It reports
// whether it has reached the end of that table.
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

// claimHolds sets the tenant on the next holds that lack one, because version 1 does not store it. It reports whether it
// has reached the last hold.
func (b *backfill) claimHolds(ctx *fsm.Context) bool {
	return sweep(ctx, holds, &b.Hold, func(h Hold) {
		if h.Tenant == "" {
			a, _ := accounts.Get(ctx, h.Account)
			h.Tenant = a.Tenant
			holds.Put(ctx, h)
		}
	})
}

// sweep calls act for up to backfillStep rows after the cursor, and advances the cursor. It reads the rows before the
// first call, so act may change or delete them. It reports whether it has reached the end of the table.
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
