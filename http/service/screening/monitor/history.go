package monitor

import (
	"iter"
	"slices"

	"coffer/fsm/ledger"
	"coffer/ledgerchain"
	"coffer/store"
)

// history iterates over a customer's entries from some heights on backwards, one for each list of links, as long as they lie
// above a height and after a time. It ends after MaxPayments, and reads the archive only if that may have such entries.
func (r *reader) history(c *customer, next []uint64, above uint64, after store.Time) iter.Seq[payment] {
	return func(yield func(payment) bool) {
		for range MaxPayments {
			height := slices.Max(append(next, 0))
			if height <= above || r.isArchivedBy(height, after) {
				return
			}
			f := r.entry(height)
			if store.Time(f.Entry.Time) <= after {
				return
			}
			for _, p := range slices.Backward(r.paymentsOf(&f, c)) {
				if !yield(p) {
					return
				}
			}
			next = slices.DeleteFunc(next, func(other uint64) bool { return other == height })
			next = append(next, r.links(&f, c)...)
		}
	}
}

// isArchivedBy tells without the archive that the entry at a height is there, and was booked by a time.
func (r *reader) isArchivedBy(height uint64, at store.Time) bool {
	first := ledgerchain.Journal().First(r.view)
	if height > first {
		return false
	}
	oldest, _ := ledgerchain.EntryAt(r.view, first)
	return store.Time(oldest.Time) <= at
}

// links returns the heights at which a customer's history goes on before one of its entries.
func (r *reader) links(f *ledger.Fact, c *customer) (heights []uint64) {
	if c.ref.Owner != "" {
		return []uint64{r.linkOfUser(f, c)}
	}
	for i, leg := range f.Legs {
		if slices.Contains(c.accounts, leg.Account) {
			heights = append(heights, f.EarlierOf(i))
		}
	}
	return heights
}

// linkOfUser is the link of the user's leg. Whoever has only caused an entry has one behind those of the legs.
func (r *reader) linkOfUser(f *ledger.Fact, c *customer) uint64 {
	row := ledgerchain.RowAt(r.view, f.Entry.Index)
	leg := slices.IndexFunc(f.Legs, func(leg ledger.Leg) bool { return r.account(leg.Account).isOf(c) })
	if leg >= 0 {
		return row.Link(leg).Owner
	}
	if row.Links() == len(f.Legs)+1 {
		return row.Link(len(f.Legs)).Owner
	}
	return 0 // Version 1 has erased its legs.
}

// allLinks is links, and the latest entries before f on those accounts of a party that f does not touch.
func (r *reader) allLinks(f *ledger.Fact, c *customer) []uint64 {
	heights := r.links(f, c)
	for _, id := range c.accounts {
		if !slices.ContainsFunc(f.Legs, func(leg ledger.Leg) bool { return leg.Account == id }) {
			heights = append(heights, r.latestBefore(f, id))
		}
	}
	return heights
}

// latestBefore returns the height of an account's last entry before f. Links only lead back, so
// it begins at a line that was booked soon after f, which the index of lines finds.
func (r *reader) latestBefore(f *ledger.Fact, id store.ID) uint64 {
	from := ledger.Position{Day: ledger.DayOf(store.Time(f.Entry.Time)), Height: f.Entry.Index + 1}
	a, _ := ledger.Get(r.view, id)
	height := a.Last
	if height < from.Height {
		return height
	}
	for line := range a.Lines(r.view, from, ledger.LastDay) {
		if line.Height > from.Height {
			height = line.Height
			break
		}
	}
	for height > from.Height {
		later := r.entry(height)
		height = later.EarlierOf(slices.IndexFunc(later.Legs, func(leg ledger.Leg) bool { return leg.Account == id }))
	}
	return height
}

// wasSilent reports whether a customer has existed for some days before a payment, without any other in its currency.
// Whoever has MaxPayments other entries in that time is not silent, and hasStopped says that this is the only reason.
func (r *reader) wasSilent(f *ledger.Fact, c *customer, p *payment, days int64) (isSilent, hasStopped bool) {
	since := p.at.Add(-days * store.Day)
	if !r.existedAt(c, since) {
		return false, false
	}
	entries := 0
	for earlier := range r.history(c, r.allLinks(f, c), 0, since) {
		if earlier.amount != 0 && earlier.currency == p.currency {
			return false, false
		}
		entries++
	}
	return entries < MaxPayments, entries >= MaxPayments
}
