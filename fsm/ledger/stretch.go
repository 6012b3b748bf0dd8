package ledger

import (
	"cmp"
	"iter"
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// The index of account lines does not store a row for each line. Each chain entry already links to the previous entry of
// the same account. The index only divides that linked list into stretches, and keeps their sums for each day.
//
// The newest stretch of an account is stored in the account's own row. If a day has only one stretch, it is stored within
// the day's sums. Most postings therefore write no extra row for this index, and a back-dated posting writes one to
// three.

// stretchLines is the maximum number of lines in a stretch. It bounds the work of a reader, who reads a stretch as a
// whole.
const stretchLines = 64

// Stretch summarizes a run of lines of one account that were booked consecutively and have the same value date.
type Stretch struct {
	Day     Day    `cbor:"1,keyasint,omitempty"`
	First   uint64 `cbor:"2,keyasint,omitempty"` // First and Last are the heights of its first and last entry
	Last    uint64 `cbor:"3,keyasint,omitempty"`
	Lines   uint64 `cbor:"4,keyasint,omitempty"`
	Debits  Amount `cbor:"5,keyasint,omitempty"`
	Credits Amount `cbor:"6,keyasint,omitempty"`
}

// placed is a stretch together with its position among the stretches of its account and day.
type placed struct {
	Account store.ID `cbor:"1,keyasint"`
	Number  uint64   `cbor:"2,keyasint,omitempty"` // from 0 in each day
	Before  Amount   `cbor:"3,keyasint,omitempty"` // credits less debits of the day's earlier stretches
	Stretch Stretch  `cbor:"4,keyasint"`
}

// daySum holds the totals of the stretches of one account on one day.
type daySum struct {
	Day       Day    `cbor:"1,keyasint"`
	Stretches uint64 `cbor:"2,keyasint"`
	Debits    Amount `cbor:"3,keyasint,omitempty"`
	Credits   Amount `cbor:"4,keyasint,omitempty"`
	// First and Last are set only while the day has a single stretch. They hold the heights of that stretch, which then
	// has no row in the table stretches.
	First uint64 `cbor:"5,keyasint,omitempty"`
	Last  uint64 `cbor:"6,keyasint,omitempty"`
}

// only reconstructs the day's first stretch, which has no row of its own, from the day's sums. If the sums already
// include a second stretch, the caller passes it as other, and its amounts are subtracted.
func (d *daySum) only(other Stretch) Stretch {
	return Stretch{Day: d.Day, First: d.First, Last: d.Last, Debits: d.Debits - other.Debits, Credits: d.Credits - other.Credits}
}

// blockDays is how many days share a row of sums, so ten years of an account have 115 rows.
const blockDays = 32

// dayBlock holds an account's daily sums for one block of blockDays days, in date order. It omits days without lines.
type dayBlock struct {
	Account store.ID `cbor:"1,keyasint"`
	Number  uint64   `cbor:"2,keyasint"`
	Days    []daySum `cbor:"3,keyasint"`
}

type (
	numberOf   = store.Pair[store.ID, store.Uint64]
	stretchKey = store.Pair[numberOf, store.Uint64]
)

func keyOfStretch(account store.ID, day Day, number uint64) stretchKey {
	return store.PairOf(store.PairOf(account, store.Uint64(day)), store.Uint64(number))
}

var (
	stretches = store.NewTable("ledger.stretches", func(p *placed) stretchKey { return keyOfStretch(p.Account, p.Stretch.Day, p.Number) }).Since(2).Dense().Scattered(store.ByKey)
	dayBlocks = store.NewTable("ledger.days", func(b *dayBlock) numberOf { return store.PairOf(b.Account, store.Uint64(b.Number)) }).Since(2).Scattered(store.ByKey)
)

// index adds a line to the account's newest stretch. If the line does not fit there, index first stores that stretch and
// starts a new one. The caller must store the account's row afterwards.
func (a *Account) index(ctx *fsm.Context, at Position, net Amount) {
	s := &a.Newest
	if s.endsBefore(at.Day) {
		a.indexIfBackdated(ctx, at)
		b, _ := dayBlocks.Get(ctx, a.newestBlock())
		switch p, d := b.add(a); p.Number {
		case 0:
			d.First = s.First
			d.Last = s.Last
		case 1:
			stretches.Put(ctx, placed{Account: a.ID, Stretch: d.only(*s)})
			d.First = 0
			d.Last = 0
			fallthrough
		default:
			stretches.Put(ctx, p)
		}
		dayBlocks.Put(ctx, b)
		*s = Stretch{}
	}
	s.add(at, net)
}

func (s *Stretch) add(at Position, net Amount) {
	s.Day = at.Day
	s.First = cmp.Or(s.First, at.Height)
	s.Last = at.Height
	s.Lines++
	s.Debits += max(-net, 0)
	s.Credits += max(net, 0)
}

// endsBefore reports whether a line with the given value date has to start a new stretch, because s is full or has
// another date. It is false for an empty stretch.
func (s *Stretch) endsBefore(day Day) bool {
	return s.Lines > 0 && (s.Day != day || s.Lines == stretchLines)
}

// newestBlock returns the key of the dayBlock to which the account's newest stretch will be added when it ends.
func (a *Account) newestBlock() numberOf {
	return store.PairOf(a.ID, store.Uint64(a.Newest.Day/blockDays))
}

// add adds the account's newest stretch to b, which must be the block that covers the stretch's day. It returns the
// stretch with its position in that day, and the day's updated sums.
func (b *dayBlock) add(a *Account) (placed, *daySum) {
	s := a.Newest
	b.Account = a.ID
	b.Number = uint64(s.Day / blockDays)
	b.Days = slices.Clone(b.Days) // The slice may still belong to the stored row, so change only a copy.
	at, found := slices.BinarySearchFunc(b.Days, s.Day, func(d daySum, day Day) int { return cmp.Compare(d.Day, day) })
	if !found {
		b.Days = slices.Insert(b.Days, at, daySum{Day: s.Day})
	}
	d := &b.Days[at]
	p := placed{Account: a.ID, Number: d.Stretches, Before: d.Credits - d.Debits, Stretch: s}
	d.Stretches++
	d.Debits += s.Debits
	d.Credits += s.Credits
	return p, d
}

// lines returns the lines of a stretch, oldest first. Their field Balance is not set.
func (s *Stretch) lines(r store.Reader, account store.ID) []Line {
	lines := slices.Collect(s.backward(r, account))
	slices.Reverse(lines)
	return lines
}

// backward iterates over the lines of a stretch, newest first, by following the links between the entries. The field
// Balance of the lines is not set.
func (s *Stretch) backward(r store.Reader, account store.ID) iter.Seq[Line] {
	return func(yield func(Line) bool) {
		for next := []uint64{s.Last}; len(next) > 0 && slices.Max(next) >= s.First; {
			at := Position{s.Day, slices.Max(next)}
			next = slices.DeleteFunc(next, func(height uint64) bool { return height == at.Height })
			f := BookedAt(r, at.Height-1)
			if leg := f.legOf(account); leg >= 0 {
				if !yield(Line{Position: at, Fact: &f, Net: f.Legs[leg].Net}) {
					return
				}
				next = append(next[:0], f.row.Link(leg).Account)
			} else if f.Erased && len(f.Legs) == 0 {
				// Version 1 erased this entry and kept no legs, so it is unknown which of its links belongs to this
				// account. All of them become candidates.
				for link := range f.row.Links() {
					next = append(next, f.row.Link(link).Account)
				}
			}
		}
	}
}

func (f *Fact) legOf(account store.ID) int {
	return slices.IndexFunc(f.Legs, func(l Leg) bool { return l.Account == account })
}
