package ledger

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"coffer/ledgerchain"
	"coffer/store"
)

// accountsFollower verifies the stored accounts against the entries. It also verifies the links by which each entry
// points to the previous entry of the same account and of the same owner.
type accountsFollower struct {
	*Replay
	last      []uint64          // by account number: the height of its latest entry
	isPartial []bool            // by account number: the legs of some of its entries are unknown
	ofOwners  map[string]uint64 // the latest height of each user
}

func followAccounts(p *Replay) Follower {
	count := len(p.Books.Accounts)
	return &accountsFollower{Replay: p, last: make([]uint64, count), isPartial: make([]bool, count), ofOwners: map[string]uint64{}}
}

// Add checks that the entry's links point to the previous entries of its accounts, of their owners and of its actor.
func (f *accountsFollower) Add(s *Step) error {
	if s.IsLost {
		return nil
	}
	if s.Row.Links() < len(s.Legs) {
		return s.wrongLinks()
	}
	actor := s.Actor
	for i, leg := range s.Legs {
		a := leg.Account
		want := ledgerchain.Link{Account: f.last[a.Number], Owner: f.ofOwners[a.Owner]}
		got := s.Row.Link(i)
		if !f.leadsTo(got.Account, want.Account) || !f.leadsTo(got.Owner, want.Owner) {
			return fmt.Errorf("entry %d, leg %d: links to %+v, the rows before are %+v", s.Index, i, got, want)
		}
		if a.Owner == string(actor) {
			actor = nil // The actor owns this account, and so needs no separate link.
		}
		f.last[a.Number] = s.Height()
		f.isPartial[a.Number] = f.isPartial[a.Number] || got.Account != want.Account
	}
	for _, leg := range s.Legs {
		if leg.Account.Owner != "" {
			f.ofOwners[leg.Account.Owner] = s.Height()
		}
	}
	if s.Row.Erased() {
		return nil // The actor of an erased entry is unknown, so the actor's link cannot be checked.
	}
	return f.addActor(s, string(actor))
}

func (s *Step) wrongLinks() error {
	return fmt.Errorf("entry %d has %d links for %d legs", s.Index, s.Row.Links(), len(s.Legs))
}

// leadsTo reports whether a link is plausible. It must point either to seen, which is the latest height that the replay
// has found in this history, or to a later entry that the replay cannot read because it is archived or erased.
func (f *accountsFollower) leadsTo(link, seen uint64) bool {
	return link == seen || link > seen && (link <= f.From || f.Books.IsErased(link-1))
}

// addActor checks the extra link that an entry has if its actor owns none of its accounts. If actor is empty, the entry
// must have no such link.
func (f *accountsFollower) addActor(s *Step, actor string) error {
	others := s.Row.Links() - len(s.Legs)
	if actor == "" && others == 0 {
		return nil
	}
	if actor == "" || others != 1 {
		return s.wrongLinks()
	}
	if got := s.Row.Link(len(s.Legs)); got.Account != 0 || !f.leadsTo(got.Owner, f.ofOwners[actor]) {
		return fmt.Errorf("entry %d, actor: links to %+v, the row before is %d", s.Index, got, f.ofOwners[actor])
	}
	f.ofOwners[actor] = s.Height()
	return nil
}

// Finish returns the error that package rules found after the last entry, if any. Otherwise it compares the stored
// accounts, owners, erasures, seals and calendar with what the replay has derived.
func (f *accountsFollower) Finish() error {
	return cmp.Or(f.ended, f.compareAccounts(), f.compareOwners(), f.compareErasures(), f.compareSeals(), f.compareCalendar())
}

func (f *accountsFollower) compareAccounts() error {
	for _, a := range accounts.Scan(f.View, store.All{}, nil) {
		if code, _, isSystem := strings.Cut(string(a.ID), ":"); isSystem && (a.Code != code || code != Own && a.Kind != KindOf(a.ID)) {
			return fmt.Errorf("account %s has another code or type than its id says", a.ID)
		}
		derived := f.Books.Find(string(a.ID))
		debits, credits, last := Amount(derived.Debits), Amount(derived.Credits), f.last[derived.Number]
		fits := debits == a.Debits && credits == a.Credits
		isPartial := f.isPartial[derived.Number] || last != a.Last
		if isPartial {
			// Some legs are unknown, so the derived totals are only lower bounds. A seal vouches for the rest.
			fits = !f.Books.IsComplete() && debits <= a.Debits && credits <= a.Credits
		}
		if !fits || !f.leadsTo(a.Last, last) {
			return fmt.Errorf("account %s holds debits %d, credits %d, last %d; the chain says %d, %d, %d", a.ID, a.Debits, a.Credits, a.Last, debits, credits, last)
		}
	}
	return nil
}

func (f *accountsFollower) compareOwners() error {
	seen := 0
	for _, o := range owners.Scan(f.View, store.All{}, nil) {
		last := f.ofOwners[string(o.ID)]
		if last != 0 {
			seen++
		}
		if o.Last == 0 || !f.leadsTo(o.Last, last) {
			return fmt.Errorf("history of %s goes on at %d, the chain says %d", o.ID, o.Last, last)
		}
	}
	if seen != len(f.ofOwners) {
		return fmt.Errorf("%d users have a history, the chain says %d", seen, len(f.ofOwners))
	}
	return nil
}

func (p *Replay) compareErasures() error {
	for _, e := range erasures.Scan(p.View, store.All{}, nil) {
		if e.Index >= p.From && !p.Books.IsErased(e.Index) {
			return fmt.Errorf("entry %d: an erasure is recorded, but the entry's content is not erased", e.Index)
		}
	}
	return nil
}

func (p *Replay) compareCalendar() error {
	if stored := CalendarOf(p.View); !slices.Equal(stored.shiftsInSeconds(), p.Books.Calendar) {
		return fmt.Errorf("the calendar of %s is not the latest one of the chain", stored.Zone)
	}
	return nil
}
