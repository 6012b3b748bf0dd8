package ledger

import (
	"iter"

	"coffer/fsm"
	"coffer/store"
)

// pageEntries is how many heights one row of a tenant's journal covers.
const pageEntries = 256

// journalPage is a bitmap over pageEntries consecutive heights. It marks the entries that are transactions of one tenant
// with one value date.
type journalPage struct {
	Tenant string                `cbor:"1,keyasint"`
	Day    Day                   `cbor:"2,keyasint"`
	Number uint64                `cbor:"3,keyasint,omitempty"`
	Marks  [pageEntries / 8]byte `cbor:"4,keyasint"`
}

type pageKey = store.Pair[store.Text, store.Pair[store.Uint64, store.Uint64]]

func (p *journalPage) key() pageKey {
	return store.PairOf(store.Text(p.Tenant), store.PairOf(store.Uint64(p.Day), store.Uint64(p.Number)))
}

func (p *journalPage) has(height uint64) bool {
	return p.Marks[height%pageEntries/8]&(1<<(height%8)) != 0
}

var journals = store.NewTable("ledger.journal", (*journalPage).key).Since(2).Dense()

func journalPageOf(r store.Reader, tenant string, at Position) journalPage {
	p := journalPage{Tenant: tenant, Day: at.Day, Number: at.Height / pageEntries}
	if stored, ok := journals.Get(r, p.key()); ok {
		return stored
	}
	return p
}

// enter marks a transaction in the page that p buffers. The transactions of one command mostly share a page, so the page
// is written only when a transaction belongs to another one. The caller must call store after the last transaction.
func (p *journalPage) enter(ctx *fsm.Context, tenant string, at Position) {
	if p.Day != at.Day || p.Number != at.Height/pageEntries || p.Tenant != tenant {
		p.store(ctx)
		*p = journalPageOf(ctx, tenant, at)
	}
	p.Marks[at.Height%pageEntries/8] |= 1 << (at.Height % 8)
}

// store writes the buffered page, if it has any marks, and resets p.
func (p *journalPage) store(ctx *fsm.Context) {
	if p.Marks != [pageEntries / 8]byte{} {
		journals.Put(ctx, *p)
	}
	*p = journalPage{}
}

// Journal iterates over the positions of a tenant's transactions that come after the position after, up to the end of the
// day through. It includes transactions whose entries have been erased. It requires Ready.
func Journal(r store.Reader, tenant string, after Position, through Day) iter.Seq[Position] {
	return func(yield func(Position) bool) {
		first := store.CursorBefore(store.Uint64(after.Day))
		if number := after.Height / pageEntries; number > 0 { // A scan starts after its cursor, so pass the previous page.
			first = store.CursorBefore(store.PairOf(store.Uint64(after.Day), store.Uint64(number-1)))
		}
		for _, p := range journals.Scan(r, store.Text(tenant), first) {
			if p.Day > through {
				return
			}
			for height := p.Number * pageEntries; height < (p.Number+1)*pageEntries; height++ {
				isAfter := p.Day > after.Day || height > after.Height
				if p.has(height) && isAfter && !yield(Position{p.Day, height}) {
					return
				}
			}
		}
	}
}
