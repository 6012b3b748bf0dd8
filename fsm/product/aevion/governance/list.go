package governance

import (
	"fmt"
	"iter"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/store"
)

// Final is both final states together, for Filter.
const Final Status = "closed"

// Filter chooses proposals; what is empty does not matter.
type Filter struct {
	Status   Status
	Category string
	Author   store.ID
}

// listed is a proposal under one filter that chooses it. It stands under all of them, so
// any list is read and counted without looking at others.
type listed struct {
	In       store.Text `cbor:"1,keyasint"`
	At       store.Time `cbor:"2,keyasint"`
	Proposal store.ID   `cbor:"3,keyasint"`
}

// length is how many proposals a filter chooses.
type length struct {
	In    store.Text `cbor:"1,keyasint"`
	Count int64      `cbor:"2,keyasint"`
}

var (
	lists = store.NewTable("governance.lists", func(l *listed) store.Pair[store.Text, store.Pair[store.Newest, store.ID]] {
		return store.PairOf(l.In, store.PairOf(store.Newest(l.At), l.Proposal))
	})
	lengths = store.NewTable("governance.lengths", func(l *length) store.Text { return l.In })
)

// key names a filter in a tenant. No part of it holds a line break.
func (f Filter) key(tenant string) store.Text {
	return store.Text(strings.Join([]string{tenant, string(f.Status), f.Category, string(f.Author)}, "\n"))
}

// filters are all that choose a proposal, each once: what it lacks makes some equal.
func (p *Proposal) filters() (all []store.Text) {
	states := []Status{"", p.Status}
	if p.Status == Executed || p.Status == Rejected {
		states = append(states, Final)
	}
	for _, status := range states {
		for _, category := range [...]string{"", p.Category} {
			for _, author := range [...]store.ID{"", p.Author} {
				all = append(all, Filter{status, category, author}.key(p.Tenant))
			}
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// save stores a proposal and lists it as it stands now.
func (p *Proposal) save(ctx *fsm.Context) {
	if before, known := proposals.Get(ctx, p.ID); known {
		before.list(ctx, -1)
	}
	p.list(ctx, 1)
	proposals.Put(ctx, *p)
}

// list puts a proposal on its lists, or takes it off them.
func (p *Proposal) list(ctx *fsm.Context, by int64) {
	for _, in := range p.filters() {
		l, _ := lengths.Get(ctx, in)
		lengths.Put(ctx, length{In: in, Count: l.Count + by})
		if by > 0 {
			lists.Put(ctx, listed{In: in, At: p.CreatedAt, Proposal: p.ID})
		} else {
			lists.Delete(ctx, store.PairOf(in, store.PairOf(store.Newest(p.CreatedAt), p.ID)))
		}
	}
}

// List visits the proposals of a tenant that a filter chooses, newest first.
func List(r store.Reader, tenant string, f Filter, after store.Cursor) iter.Seq2[store.Cursor, Proposal] {
	return func(yield func(store.Cursor, Proposal) bool) {
		for cursor, l := range lists.Scan(r, f.key(tenant), after) {
			p, _ := proposals.Get(r, l.Proposal)
			if !yield(cursor, p) {
				return
			}
		}
	}
}

// Count is how many proposals of a tenant a filter chooses.
func Count(r store.Reader, tenant string, f Filter) int64 {
	l, _ := lengths.Get(r, f.key(tenant))
	return l.Count
}

func proposalsListed(v *store.View) error {
	counted := map[store.Text]int64{}
	for _, l := range lengths.Scan(v, store.All{}, nil) {
		counted[l.In] = l.Count
	}
	rows := 0
	for _, p := range proposals.Scan(v, store.All{}, nil) {
		for _, in := range p.filters() {
			if !lists.Has(v, store.PairOf(in, store.PairOf(store.Newest(p.CreatedAt), p.ID))) {
				return fmt.Errorf("%s is missing in list %q", p.ID, in)
			}
			counted[in]--
			rows++
		}
	}
	for _, l := range lists.Scan(v, store.All{}, nil) {
		if counted[l.In] != 0 {
			return fmt.Errorf("%d proposals too many are counted in list %q", counted[l.In], l.In)
		}
		rows--
	}
	if rows != 0 {
		return fmt.Errorf("lists hold %d proposals too many", -rows)
	}
	return nil
}
