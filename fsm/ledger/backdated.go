package ledger

import (
	"cmp"
	"fmt"
	"slices"
	"sort"

	"coffer/fsm"
	"coffer/store"
)

// The index of account lines is ordered by value date. To find the line that an account had last at some instant, a reader
// needs the order of booking instead. Both orders agree, except for back-dated stretches: those that began when the account
// already had a line with a later value date. Only these get a row in the table backdated, so an ordinary posting writes
// nothing for it.

// backdatedVersion is the state-machine version from which back-dated stretches are indexed.
const backdatedVersion = 6

// backdatedStretch records a back-dated stretch of a named account.
type backdatedStretch struct {
	Account store.ID `cbor:"1,keyasint"`
	First   uint64   `cbor:"2,keyasint"` // the height of the stretch's first entry
	Day     Day      `cbor:"3,keyasint"`
	Later   uint64   `cbor:"4,keyasint"` // the height of the account's first entry with a value date after Day
}

func backdatedKey(account store.ID, first uint64) numberOf {
	return store.PairOf(account, store.Uint64(first))
}

var backdated = store.NewTable("ledger.backdated", func(s *backdatedStretch) numberOf { return backdatedKey(s.Account, s.First) }).Since(backdatedVersion)

// indexIfBackdated stores the row for a stretch that is about to begin at the given position, if that stretch is
// back-dated. It must be called while the previous stretch is still the account's newest.
func (a *Account) indexIfBackdated(ctx *fsm.Context, at Position) {
	if legacyLacksBackdatedIndex(ctx) || a.Code != Own {
		return
	}
	// A stretch that is in order has the account's latest date. So one that follows it, and has no earlier date, is in order too.
	if at.Day >= a.Newest.Day && BackdatedIndexed(ctx) && !backdated.Has(ctx, backdatedKey(a.ID, a.Newest.First)) {
		return
	}
	if later := a.firstBookedFrom(ctx, at.Day+1); later != 0 {
		backdated.Put(ctx, backdatedStretch{Account: a.ID, First: at.Height, Day: at.Day, Later: later})
	}
}

// firstBookedFrom returns the height of the account's first entry whose value date is the given day or a later one. It
// returns zero if there is no such entry.
func (a *Account) firstBookedFrom(r store.Reader, day Day) uint64 {
	for d := range a.daysFrom(r, day) {
		first := a.stretchOf(r, d, 0).Stretch.First
		s, _ := backdated.Get(r, backdatedKey(a.ID, first))
		return cmp.Or(s.Later, first)
	}
	return 0
}

// LastBookedThrough returns the height of a named account's last entry among those up to the given height, or zero if there
// is none. The rows that it reads grow with the logarithm of the account's history. It requires BackdatedIndexed.
func (a *Account) LastBookedThrough(r store.Reader, height uint64) uint64 {
	if a.Last <= height {
		return a.Last
	}
	latestDay := Day(sort.Search(int(LastDay), func(day int) bool {
		first := a.firstBookedFrom(r, Day(day)+1)
		return first == 0 || first > height
	}))
	s := a.lastStretchOn(r, latestDay, height)
	for _, row := range backdated.ScanIn(store.Descending, r, a.ID, store.CursorBefore(store.Uint64(height+1))) {
		if row.First > s.First {
			s = a.lastStretchOn(r, row.Day, height)
		}
		break
	}
	if s.Last <= height {
		return s.Last
	}
	at := s.Last
	for at > height {
		f := BookedAt(r, at-1)
		at = f.row.Link(f.legOf(a.ID)).Account
	}
	return at
}

// lastStretchOn returns the last stretch of a day that began at or below the given height. It is empty if there is none.
func (a *Account) lastStretchOn(r store.Reader, day Day, height uint64) Stretch {
	for d := range a.daysFrom(r, day) {
		begun := sort.Search(int(d.Stretches), func(i int) bool { return a.stretchOf(r, d, uint64(i)).Stretch.First > height })
		if d.Day == day && begun > 0 {
			return a.stretchOf(r, d, uint64(begun-1)).Stretch
		}
		break
	}
	return Stretch{}
}

// backdatedFill records the progress of indexing the back-dated stretches from before backdatedVersion. It visits each
// account's days from the latest to the earliest, because the rows of one day depend on those of the later days.
type backdatedFill struct {
	After []byte `cbor:"1,keyasint,omitempty"` // cursor of the last account that is complete
	Done  bool   `cbor:"2,keyasint,omitempty"`
	// If a step has ended within an account, the next one continues on Day with the stretches whose numbers are below Below.
	Account store.ID `cbor:"3,keyasint,omitempty"`
	Day     Day      `cbor:"4,keyasint,omitempty"`
	Below   uint64   `cbor:"5,keyasint,omitempty"`
}

var backdatedFills = store.NewTable("ledger.backdated_fill", func(*backdatedFill) store.ID { return backfillKey }).Since(backdatedVersion)

// BackdatedIndexed reports whether all back-dated stretches are indexed. After an upgrade it is false until the leader has
// indexed the earlier ones, which needs no archive.
func BackdatedIndexed(r store.Reader) bool {
	if !legacyBeganWithoutBackdatedIndex(r) {
		return true
	}
	fill, _ := backdatedFills.Get(r, backfillKey)
	return fill.Done
}

// LacksBackdated reports whether the leader has still to index back-dated stretches from before the upgrade.
func LacksBackdated(r store.Reader) bool {
	return !legacyLacksBackdatedIndex(r) && !BackdatedIndexed(r)
}

// fillBackdated does up to backfillStep units of work, each of which is an account or a stretch.
func fillBackdated(ctx *fsm.Context) {
	ctx.Bulk()
	fill, _ := backdatedFills.Get(ctx, backfillKey)
	for budget := backfillStep; budget > 0 && !fill.Done; budget-- {
		if fill.Account == "" {
			fill.beginNextAccount(ctx)
		} else {
			budget -= fill.continueAccount(ctx, budget)
		}
	}
	backdatedFills.Put(ctx, fill)
}

func (f *backdatedFill) beginNextAccount(r store.Reader) {
	for at, a := range accounts.Scan(r, store.All{}, f.After) {
		*f = backdatedFill{After: slices.Clone(at)}
		if a.Code == Own {
			f.Account = a.ID
			f.Day = LastDay
		}
		return
	}
	*f = backdatedFill{Done: true}
}

// continueAccount visits up to budget stretches of the current account, and returns how many it has visited.
func (f *backdatedFill) continueAccount(ctx *fsm.Context, budget int) (visited int) {
	a, _ := accounts.Get(ctx, f.Account)
	var found []backdatedStretch
	defer func() { // The rows are stored once the scan of the days has ended.
		for _, row := range found {
			backdated.Put(ctx, row)
		}
	}()
	later := a.firstBookedFrom(ctx, f.Day+1)
	for d := range a.daysBack(ctx, f.Day) {
		if d.Day != f.Day || f.Below == 0 {
			f.Day = d.Day
			f.Below = d.Stretches
		}
		for ; f.Below > 0; f.Below-- {
			if visited == budget {
				return visited
			}
			visited++
			first := a.stretchOf(ctx, d, f.Below-1).Stretch.First
			if later == 0 || first < later { // This stretch is in order, and so are the earlier ones of its day.
				later = a.stretchOf(ctx, d, 0).Stretch.First
				break
			}
			found = append(found, backdatedStretch{Account: a.ID, First: first, Day: d.Day, Later: later})
		}
	}
	*f = backdatedFill{After: f.After}
	return visited
}

// backdatedFollower verifies the table backdated against the chain. It needs each account's whole history, so it checks
// nothing in a replay that skips the archive.
type backdatedFollower struct {
	*Replay
	isChecked bool
	accounts  []bookedDays // by the account's number in the replay
	rows      int
}

// bookedDays is what backdatedFollower tracks for one account.
type bookedDays struct {
	newest Stretch
	latest Day // the latest value date so far
}

func followBackdated(p *Replay) Follower {
	return &backdatedFollower{Replay: p, isChecked: p.From == 0 && BackdatedIndexed(p.View), accounts: make([]bookedDays, len(p.Books.Accounts))}
}

// Add checks the row of each back-dated stretch that the entry begins.
func (f *backdatedFollower) Add(s *Step) error {
	if !f.isChecked || !s.IsNamed() {
		return nil
	}
	at := Position{Day(s.Day), s.Height()}
	for _, leg := range s.Legs {
		days := &f.accounts[leg.Account.Number]
		if days.newest.endsBefore(at.Day) {
			days.newest = Stretch{}
		}
		if days.newest.Lines == 0 && at.Day < days.latest {
			a, _ := accounts.Get(f.View, store.ID(leg.Account.ID))
			want := backdatedStretch{Account: a.ID, First: at.Height, Day: at.Day, Later: a.firstBookedFrom(f.View, at.Day+1)}
			if row, _ := backdated.Get(f.View, backdatedKey(a.ID, at.Height)); row != want {
				return fmt.Errorf("entry %d is back-dated on account %s, and is not indexed as such", s.Index, a.ID)
			}
			f.rows++
		}
		days.newest.add(at, 0)
		days.latest = max(days.latest, at.Day)
	}
	return nil
}

// Finish checks that the table has no rows beyond those that Add has found.
func (f *backdatedFollower) Finish() error {
	if !f.isChecked {
		return nil
	}
	stored := 0
	for range backdated.Scan(f.View, store.All{}, nil) {
		stored++
	}
	if stored != f.rows {
		return fmt.Errorf("the index lists %d runs of back-dated entries, and the chain has %d", stored, f.rows)
	}
	return nil
}
