package ledger

import (
	"fmt"
	"sort"

	"coffer/store"
)

// linesAddUp holds the index of lines against the chain: the value date of every line, the sums of
// its stretch and day, and its mark in the tenant's journal. It reads the chain once and in order,
// which is the only fast way through an archive.
func linesAddUp(v *store.View) error {
	_, erased := newestErased(v)
	indexed := Indexed(v)
	checks := map[store.ID]*lineCheck{}
	for _, a := range accounts.Scan(v, store.All{}, nil) {
		if !indexed && a.Code != Own {
			continue
		}
		var all daySum
		for d := range a.daysFrom(v, 0) {
			if err := a.checkDay(v, d); err != nil {
				return fmt.Errorf("account %s on %s: %w", a.ID, d.Day, err)
			}
			all.Debits += d.Debits
			all.Credits += d.Credits
			all.Stretches += d.Stretches
		}
		exceeds := all.Debits > a.Debits || all.Credits > a.Credits
		differs := all.Debits != a.Debits || all.Credits != a.Credits
		if exceeds || !erased && differs {
			return fmt.Errorf("account %s has debits %d and credits %d, its days %d and %d", a.ID, a.Debits, a.Credits, all.Debits, all.Credits)
		}
		checks[a.ID] = &lineCheck{unseen: all.Stretches}
	}
	for index := range Size(v) {
		f := BookedAt(v, index)
		for _, leg := range f.Legs {
			if err := checks[leg.Account].add(v, leg, Position{f.Day(v), index + 1}); err != nil {
				return fmt.Errorf("account %s: %w", leg.Account, err)
			}
		}
	}
	for _, a := range accounts.Scan(v, store.All{}, nil) {
		if c := checks[a.ID]; c != nil && c.unseen != 0 {
			return fmt.Errorf("account %s has %d stretches that its entries do not fill", a.ID, c.unseen)
		}
	}
	return nil
}

func (a *Account) checkDay(v *store.View, d daySum) error {
	sum, last := daySum{Day: d.Day, Stretches: d.Stretches, First: d.First, Last: d.Last}, uint64(0)
	for number := range d.Stretches {
		p := a.stretchOf(v, d, number)
		s := &p.Stretch
		inOrder := last < s.First && s.First <= s.Last && s.Last <= Size(v)
		if s.Day != d.Day || !inOrder || p.Before != sum.Credits-sum.Debits {
			return fmt.Errorf("stretch %d is missing or out of place", number)
		}
		sum.Debits += s.Debits
		sum.Credits += s.Credits
		last = s.Last
	}
	if sum != d {
		return fmt.Errorf("its sums are %+v, those of its stretches %+v", d, sum)
	}
	return nil
}

// lineCheck follows one account through the chain.
type lineCheck struct {
	tenant string
	left   Stretch // of the stretch at hand: its sums less the lines so far
	unseen uint64  // stretches whose last line is still to come
}

// add takes the account's next line. Without a check the account is not indexed.
func (c *lineCheck) add(v *store.View, leg Leg, at Position) error {
	if c == nil {
		return nil
	}
	if at.Height > c.left.Last {
		a, _ := accounts.Get(v, leg.Account)
		c.tenant = a.Tenant
		c.left = a.stretchAt(v, at)
		if c.left.First != at.Height {
			return fmt.Errorf("entry %d is in no stretch of its date", at.Height-1)
		}
	}
	if page := journalPageOf(v, c.tenant, at); at.Day != c.left.Day || !page.has(at.Height) {
		return fmt.Errorf("entry %d has another date, or is not in the journal", at.Height-1)
	}
	c.left.Debits -= max(-leg.Net, 0)
	c.left.Credits -= max(leg.Net, 0)
	if at.Height < c.left.Last {
		return nil
	}
	if c.unseen--; c.left.Debits != 0 || c.left.Credits != 0 {
		return fmt.Errorf("the stretch that ends with entry %d has %d more debits and %d more credits than its entries", at.Height-1, c.left.Debits, c.left.Credits)
	}
	return nil
}

// stretchAt returns the first stretch of a day that ends at or behind a height, a zero one for none.
func (a *Account) stretchAt(r store.Reader, at Position) Stretch {
	for d := range a.daysFrom(r, at.Day) {
		number := sort.Search(int(d.Stretches), func(i int) bool { return a.stretchOf(r, d, uint64(i)).Stretch.Last >= at.Height })
		return a.stretchOf(r, d, uint64(number)).Stretch
	}
	return Stretch{}
}
