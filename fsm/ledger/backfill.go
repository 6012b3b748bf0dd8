package ledger

import (
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// backfill is how far an upgraded ledger has entered its history into stretches and journals. Until
// that has reached the end of the chain, new entries wait for it too.
type backfill struct {
	Height uint64 `cbor:"1,keyasint,omitempty"` // of the last entry that is done
	Done   bool   `cbor:"2,keyasint,omitempty"`
	Hold   []byte `cbor:"3,keyasint,omitempty"` // cursor of the last hold that has its tenant
}

const backfillKey = "lines"

var backfills = store.NewTable("ledger.backfill", func(*backfill) store.ID { return backfillKey }).Since(2)

// backfillStep is how many entries one command indexes.
const backfillStep = 1024

// Indexed tells that lines and journals hold every entry.
func Indexed(r store.Reader) bool {
	if fsm.BeganAt(r) >= 2 {
		return true
	}
	b, _ := backfills.Get(r, backfillKey)
	return b.Done
}

// Ready tells that lines, journals and the lists of accounts and holds can be read. After an upgrade
// that takes a while; a new ledger is always ready.
func Ready(r store.Reader) bool {
	return Indexed(r) && builtIn.Ready(r) && holdsOfTenant.Ready(r) && holdsOfAccount.Ready(r)
}

// ErrNotReady answers a read that needs Ready.
var ErrNotReady = fsm.Reject(fsm.Unavailable, "history_not_indexed")

// IndexLines takes one step of the backfill. The leader repeats it until all is Indexed.
var IndexLines = fsm.Command[fsm.Nothing, fsm.Nothing]{Name: "ledger.index_lines/1", Since: 2, Rejects: fsm.Rejections{fsm.ErrNotPermitted}}

func indexLines(ctx *fsm.Context, _ fsm.Nothing) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	if Indexed(ctx) {
		return fsm.Nothing{}, nil
	}
	ctx.Bulk()
	b, _ := backfills.Get(ctx, backfillKey)
	size := Size(ctx)
	for end := min(size, b.Height+backfillStep); b.Height < end; b.Height++ {
		f := FactAt(ctx, b.Height)
		at := Position{f.Day(), b.Height + 1}
		for i, leg := range f.Legs {
			a, _ := accounts.Get(ctx, leg.Account)
			a.index(ctx, at, leg.Net)
			accounts.Put(ctx, a)
			if i == 0 {
				enterInJournal(ctx, a.Tenant, at)
			}
		}
	}
	b.Done = b.claimHolds(ctx) && b.Height == size
	backfills.Put(ctx, b)
	return fsm.Nothing{}, nil
}

// claimHolds gives the next holds their tenant, which version 1 does not store, and tells that none is left.
func (b *backfill) claimHolds(ctx *fsm.Context) bool {
	var step []Hold
	for at, h := range holds.Scan(ctx, store.All{}, b.Hold) {
		if b.Hold, step = slices.Clone(at), append(step, h); len(step) == backfillStep {
			break
		}
	}
	for _, h := range step {
		a, _ := accounts.Get(ctx, h.Account)
		h.Tenant = a.Tenant
		holds.Put(ctx, h)
	}
	return len(step) < backfillStep
}
