package donation

import (
	"fmt"
	"iter"
	"maps"
	"slices"

	"coffer/fsm/ledger"
	"coffer/store"
)

// standing visits all donations that have not gone back.
func standing(v *store.View) iter.Seq[Donation] {
	return func(yield func(Donation) bool) {
		for _, d := range donations.Scan(v, store.All{}, nil) {
			if d.RefundedAt == 0 && !yield(d) {
				return
			}
		}
	}
}

func treasuriesAddUp(v *store.View) error {
	given := map[store.ID]ledger.Amount{}
	for d := range standing(v) {
		given[d.Campaign] += d.whole()
	}
	for _, c := range campaigns.Scan(v, store.All{}, nil) {
		held, _ := ledger.Get(v, c.treasury())
		if c.Raised != given[c.ID] || held.Balance() != c.Left() || c.Left() < 0 {
			return fmt.Errorf("campaign %s got %d and has paid %d out: its row says %d, its treasury holds %d",
				c.ID, given[c.ID], c.PaidOut, c.Raised, held.Balance())
		}
	}
	return nil
}

func poolsAddUp(v *store.View) error {
	added := map[store.ID]ledger.Amount{}
	for d := range standing(v) {
		added[d.Pool] += d.Match - d.MatchReturned
	}
	for _, p := range pools.Scan(v, store.All{}, nil) {
		held, _ := ledger.Get(v, p.account())
		if p.Left != p.Total-added[p.ID]-p.Returned || held.Balance() != p.Left || p.Left < 0 || (p.Left == 0) != (p.Status == PoolExhausted) {
			return fmt.Errorf("pool %s had %d and has added %d: it is %s with %d, its account holds %d",
				p.ID, p.Total, added[p.ID], p.Status, p.Left, held.Balance())
		}
	}
	return nil
}

// countsAddUp takes all that is there out of what is counted. Nothing may be left.
func countsAddUp(v *store.View) error {
	left, of, named := map[string]int64{}, map[store.ID]Campaign{}, map[string]bool{}
	for _, t := range tallies.Scan(v, store.All{}, nil) {
		left[t.What+" "+t.Of] = t.Number
	}
	for _, s := range raised.Scan(v, store.All{}, nil) {
		left["raised "+circle(s.Tenant, s.Category)+" "+s.Currency] = int64(s.Amount)
	}
	for _, c := range campaigns.Scan(v, store.All{}, nil) {
		of[c.ID] = c
		left["donors "+string(c.ID)] = c.Donors
		for _, list := range c.lists() {
			left[campaignCount+" "+list]--
		}
	}
	for d := range standing(v) {
		c := of[d.Campaign]
		left["raised "+circle(c.Tenant, c.Category)+" "+c.Currency] -= int64(d.whole())
		for _, circle := range []string{string(c.ID), circle(c.Tenant, ""), circle(c.Tenant, c.Category)} {
			if who := circle + " " + string(d.Donor); !d.Named || !named[who] {
				left[donorCount+" "+circle]--
				named[who] = named[who] || d.Named
			}
		}
	}
	for _, p := range pools.Scan(v, store.All{}, nil) {
		left[poolCount+" "+p.Tenant]--
	}
	for _, what := range slices.Sorted(maps.Keys(left)) {
		if left[what] != 0 {
			return fmt.Errorf("%d too many are counted of %s", left[what], what)
		}
	}
	return nil
}
