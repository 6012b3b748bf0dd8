package ledger

import (
	"cmp"
	"iter"
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// The index of an account's lines has no row for a line. Entries are linked by account already, so it
// cuts that list into stretches, and keeps their sums by day. The newest stretch lies in the account's
// own row, and a day's only stretch in its sums. Most postings therefore write nothing more, and a
// back-dated one writes one to three rows.

// stretchLines is the most lines of a stretch, which is read as a whole.
const stretchLines = 64

// Stretch is lines of one account that were booked one after the other with the same value date.
type Stretch struct {
	Day     Day    `cbor:"1,keyasint,omitempty"`
	First   uint64 `cbor:"2,keyasint,omitempty"` // heights
	Last    uint64 `cbor:"3,keyasint,omitempty"`
	Lines   uint64 `cbor:"4,keyasint,omitempty"`
	Debits  Amount `cbor:"5,keyasint,omitempty"`
	Credits Amount `cbor:"6,keyasint,omitempty"`
}

// placed is a stretch with its place in its day.
type placed struct {
	Account store.ID `cbor:"1,keyasint"`
	Number  uint64   `cbor:"2,keyasint,omitempty"` // from 0 in each day
	Before  Amount   `cbor:"3,keyasint,omitempty"` // credits less debits of the day's earlier stretches
	Stretch Stretch  `cbor:"4,keyasint"`
}

// daySum adds up the stretches of one account and day.
type daySum struct {
	Day       Day    `cbor:"1,keyasint"`
	Stretches uint64 `cbor:"2,keyasint"`
	Debits    Amount `cbor:"3,keyasint,omitempty"`
	Credits   Amount `cbor:"4,keyasint,omitempty"`
	// First and Last are those of its stretch while it has only one. That then has no row.
	First uint64 `cbor:"5,keyasint,omitempty"`
	Last  uint64 `cbor:"6,keyasint,omitempty"`
}

// only returns the stretch that has no row, given another one that the sums include.
func (d *daySum) only(other Stretch) Stretch {
	return Stretch{Day: d.Day, First: d.First, Last: d.Last, Debits: d.Debits - other.Debits, Credits: d.Credits - other.Credits}
}

// blockDays is how many days share a row of sums, so ten years of an account have 115 rows.
const blockDays = 32

// dayBlock holds the sums of the days of one block that have lines, in their order.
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

// index enters a line of the account, whose row the caller stores.
func (a *Account) index(ctx *fsm.Context, at Position, net Amount) {
	s := &a.Newest
	if s.endsBefore(at.Day) {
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

// endsBefore reports whether a line of this day begins a new stretch.
func (s *Stretch) endsBefore(day Day) bool {
	return s.Lines > 0 && (s.Day != day || s.Lines == stretchLines)
}

// newestBlock is the key of the block that will count the account's newest stretch.
func (a *Account) newestBlock() numberOf {
	return store.PairOf(a.ID, store.Uint64(a.Newest.Day/blockDays))
}

// add counts the newest stretch of an account in the block of its day, and returns it with its place and its day.
func (b *dayBlock) add(a *Account) (placed, *daySum) {
	s := a.Newest
	b.Account = a.ID
	b.Number = uint64(s.Day / blockDays)
	b.Days = slices.Clone(b.Days) // Rows share no memory.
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

// lines reads a stretch, oldest first and without balances.
func (s *Stretch) lines(r store.Reader, account store.ID) []Line {
	lines := slices.Collect(s.backward(r, account))
	slices.Reverse(lines)
	return lines
}

// backward iterates over the lines of a stretch, newest first and without balances.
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
				for link := range f.row.Links() { // Version 1 has erased it. One of its links is this account's.
					next = append(next, f.row.Link(link).Account)
				}
			}
		}
	}
}

func (f *Fact) legOf(account store.ID) int {
	return slices.IndexFunc(f.Legs, func(l Leg) bool { return l.Account == account })
}
