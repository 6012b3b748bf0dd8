package ledger

import (
	"encoding/binary"
	"iter"
	"slices"

	"coffer/ledgerchain"
	"coffer/store"
)

// position is a place in a history: newest first by height, then by leg.
type position struct {
	height uint64
	leg    int
}

func (p position) cursor() store.Cursor {
	return append(binary.BigEndian.AppendUint64(nil, p.height), byte(p.leg))
}

func parsePosition(cursor store.Cursor) (position, error) {
	if len(cursor) != 9 {
		return position{}, store.ErrCursor
	}
	return position{height: binary.BigEndian.Uint64(cursor), leg: int(cursor[8])}, nil
}

// MaxExamined bounds the rows one page of a history looks at.
const MaxExamined = 5000

// History is the list of movements of one account, or of all accounts of one
// user and what the user did besides, linked through the chain.
type History struct {
	r       store.Reader
	account store.ID
	owner   store.ID
	last    uint64
	since   store.Time
}

// Since is the history without movements before a time.
func (h History) Since(at store.Time) History {
	h.since = at
	return h
}

// HistoryOf is the history of an account.
func HistoryOf(r store.Reader, account store.ID) History {
	a, _ := accounts.Get(r, account)
	return History{r: r, account: account, last: a.Last}
}

// HistoryOfOwner is the history of all accounts of a user.
func HistoryOfOwner(r store.Reader, user store.ID) History {
	o, _ := owners.Get(r, user)
	return History{r: r, owner: user, last: o.Last}
}

// Page returns the next movements that keep accepts, newest first. It looks at
// no more than MaxExamined rows, so a page may be short and still have a next.
// If the archive cuts a page short, it returns the newer movements with the store.ArchiveError.
func (h History) Page(after store.Cursor, limit int, keep func(*Movement) bool) (page []Movement, next store.Cursor, err error) {
	page = []Movement{}
	start, err := h.start(after)
	if err != nil {
		return nil, nil, err
	}
	examined := 0
	seen := position{}
	defer func() {
		if err != nil && len(page) == limit { // Only the look at what follows has failed.
			next, err = seen.cursor(), nil
		}
	}()
	defer store.CatchArchiveError(&err)
	for at, m := range h.walk(start) {
		if m != nil && len(page) == limit || examined == MaxExamined {
			return page, seen.cursor(), nil
		}
		if at.height != seen.height {
			examined++
		}
		seen = at
		if m != nil && keep(m) {
			page = append(page, *m)
		}
	}
	return page, nil, nil
}

// start is where a page begins: at the newest row, or in the row of the cursor
// behind its leg.
func (h History) start(after store.Cursor) (position, error) {
	if len(after) == 0 {
		return position{height: h.last, leg: maxLegs}, nil
	}
	p, err := parsePosition(after)
	if err != nil {
		return position{}, err
	}
	if p.height == 0 || p.height > h.last || !h.holds(p) {
		return position{}, store.ErrCursor
	}
	return p, nil
}

// holds tells that a row is part of this history, so that nobody walks from a
// row of somebody else.
func (h History) holds(p position) bool {
	f := BookedAt(h.r, p.height-1)
	if f.Erased { // It may have been erased after the cursor was given out.
		links, _ := h.earlier(&f)
		return len(links) > 0
	}
	return p.leg < len(f.Legs) && h.owns(f.Legs[p.leg].Account) || p.leg == 0 && h.caused(&f)
}

func (h History) owns(account store.ID) bool {
	if h.owner == "" {
		return account == h.account
	}
	a, ok := accounts.Get(h.r, account)
	return ok && a.Owner == h.owner
}

// caused tells that the user acted in an entry that moves none of his money.
func (h History) caused(f *Fact) bool {
	return h.owner != "" && f.row.Links() > len(f.Legs) && f.Actor() == h.owner
}

// walk visits movements behind a position, and nil for rows without one.
func (h History) walk(start position) iter.Seq2[position, *Movement] {
	return func(yield func(position, *Movement) bool) {
		for f := range h.rows(start.height) {
			at := position{height: f.Entry.Index + 1}
			if h.caused(f) && !yield(at, nil) {
				return
			}
			for at.leg = len(f.Legs) - 1; at.leg >= 0; at.leg-- {
				if at.height == start.height && at.leg >= start.leg || !h.owns(f.Legs[at.leg].Account) {
					continue
				}
				if m := f.movement(at.leg); !yield(at, &m) {
					return
				}
			}
		}
	}
}

// Entries visits the chain entries of a history below a height, newest first.
// Below a height of somebody else there are none.
func (h History) Entries(below uint64) iter.Seq[*Fact] {
	if below > h.last {
		return h.rows(h.last)
	}
	f := BookedAt(h.r, below-1)
	links, _ := h.earlier(&f)
	return h.rows(links...)
}

// rows visits the entries of a history from the highest of some heights on, following the links. It leaves out erased entries.
//
// An erased row may leave open which of its links belongs to this history, so all that may are kept as candidates. The highest
// candidate that proves to be part of the history is the right one, because a link never skips a row of its own history.
func (h History) rows(heights ...uint64) iter.Seq[*Fact] {
	return func(yield func(*Fact) bool) {
		for next := slices.Clone(heights); len(next) > 0; {
			height := slices.Max(next)
			if height == 0 || h.archivedBefore(height) {
				return
			}
			f := BookedAt(h.r, height-1)
			links, isOwn := h.earlier(&f)
			if store.Time(f.Entry.Time) < h.since || isOwn && !f.Erased && !yield(&f) {
				return
			}
			next = slices.DeleteFunc(next, func(other uint64) bool { return isOwn || other == height })
			next = append(next, links...)
		}
	}
}

// archivedBefore tells without the archive that the entry at a height is there, and too old for this history.
func (h History) archivedBefore(height uint64) bool {
	first := ledgerchain.Journal().First(h.r)
	if h.since == 0 || height > first {
		return false
	}
	oldest, _ := ledgerchain.EntryAt(h.r, first)
	return store.Time(oldest.Time) <= h.since
}

// earlier returns the heights at which this history may go on before an entry, as BookedAt returns it. If the entry is known
// to be part of the history, that is exactly one height. Otherwise these are the links whose holder an erasure has removed: that
// of the actor, and all links of an entry whose legs were not kept.
func (h History) earlier(f *Fact) (heights []uint64, isOwn bool) {
	if h.caused(f) {
		return []uint64{h.link(f, len(f.Legs))}, true
	}
	for leg := range f.Legs {
		if h.owns(f.Legs[leg].Account) {
			return []uint64{h.link(f, leg)}, true
		}
	}
	for unknown := len(f.Legs); f.Erased && unknown < f.row.Links(); unknown++ {
		heights = append(heights, h.link(f, unknown))
	}
	return heights, false
}

// link returns the half of a row's link that this kind of history follows.
func (h History) link(f *Fact, leg int) uint64 {
	if h.owner == "" {
		return f.row.Link(leg).Account
	}
	return f.row.Link(leg).Owner
}

// Entries visits the entries of the whole chain below a height, newest first. Those
// that glance refuses are not taken apart: they have Entry and Kind alone.
func Entries(r store.Reader, below uint64, glance func(*ledgerchain.Entry) bool) iter.Seq[*Fact] {
	return func(yield func(*Fact) bool) {
		for height := min(below, ledgerchain.Size(r)+1) - 1; height > 0; height-- {
			e, row := ledgerchain.EntryAt(r, height-1)
			f := Fact{Entry: e, Kind: e.Kind}
			if glance(&e) {
				f = factOf(e, row)
			}
			if !yield(&f) {
				return
			}
		}
	}
}

// HeightAfter is the height of the first entry behind a time, one more than that of
// the last entry if there is none.
func HeightAfter(r store.Reader, at store.Time) uint64 {
	return 1 + firstAfter(r, 0, at)
}

// HeightAfterRecent is like HeightAfter, for a time that few entries follow. It searches back from the end of the chain, so
// its cost depends on the number of those entries, and not on the length of the chain.
func HeightAfterRecent(r store.Reader, at store.Time) uint64 {
	kept := Size(r) - ledgerchain.Journal().First(r)
	for back := uint64(4); back < kept; back *= 8 {
		from := Size(r) - back
		if e, _ := ledgerchain.EntryAt(r, from); store.Time(e.Time) <= at {
			return 1 + firstAfter(r, from, at)
		}
	}
	return HeightAfter(r, at)
}

func firstAfter(r store.Reader, from uint64, at store.Time) uint64 {
	return ledgerchain.Journal().Search(r, from, func(index uint64) bool {
		e, _ := ledgerchain.EntryAt(r, index)
		return store.Time(e.Time) > at
	})
}

// EntriesHistory lets the entries of the chain move to the archive.
var EntriesHistory = store.History{Journal: ledgerchain.Journal(), Before: func(r store.Reader, at store.Time) uint64 {
	return firstAfter(r, ledgerchain.Journal().First(r), at-1)
}}

// Find returns the movement with a transaction id, if the id is right in every
// bit.
func Find(r store.Reader, id string) (Movement, bool) {
	index, leg, tag, err := ledgerchain.ParseTransactionID(id)
	if err != nil || index >= ledgerchain.Size(r) {
		return Movement{}, false
	}
	f := FactAt(r, index)
	if int(leg) >= len(f.Legs) || ledgerchain.TransactionTag(f.row.Blind()) != tag {
		return Movement{}, false
	}
	return f.movement(int(leg)), true
}
