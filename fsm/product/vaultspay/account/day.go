package account

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/store"
)

// DateOf is the date of an instant in the zone of the settings, as its midnight in UTC.
func DateOf(r store.Reader, at store.Time) store.Time { return at.Add(settings.DayOffset.Of(r)).Day() }

// Day is the settlement of one tenant and date. Only days with lines are stored.
type Day struct {
	Tenant    string     `cbor:"1,keyasint"`
	Date      store.Time `cbor:"2,keyasint"`
	Before    uint64     `cbor:"3,keyasint,omitempty"` // lines of earlier days; its own follow
	Lines     uint64     `cbor:"4,keyasint"`
	Positions []Position `cbor:"5,keyasint"` // by currency
}

// Position is what all accounts in one currency have, holds included.
type Position struct {
	Currency string        `cbor:"1,keyasint"`
	Opening  ledger.Amount `cbor:"2,keyasint"`
	Closing  ledger.Amount `cbor:"3,keyasint"`
	Totals   []Total       `cbor:"4,keyasint,omitempty"` // by movement
}

// Total adds up the lines of one movement.
type Total struct {
	Movement Movement      `cbor:"1,keyasint"`
	Count    int64         `cbor:"2,keyasint"`
	Amount   ledger.Amount `cbor:"3,keyasint"`
}

type dayKey = store.Pair[store.Text, store.Newest]

func keyOfDay(tenant string, date store.Time) dayKey {
	return store.PairOf(store.Text(tenant), store.Newest(date))
}

var days = store.NewTable("account.days", func(d *Day) dayKey { return keyOfDay(d.Tenant, d.Date) })

// DayOf returns the settlement of a date. It reads one row: its own, or the last before it.
func DayOf(r store.Reader, tenant string, date store.Time) Day {
	if day, ok := days.Get(r, keyOfDay(tenant, date)); ok {
		return day
	}
	for _, earlier := range days.Scan(r, store.Text(tenant), store.CursorBefore(store.Newest(max(0, date)))) {
		return earlier.followedBy(date)
	}
	return Day{Tenant: tenant, Date: date}
}

const linesPerPart = 20_000

// Parts is how many files the day fills; an empty day has one.
func (d *Day) Parts() uint64 { return max(1, (d.Lines+linesPerPart-1)/linesPerPart) }

// Part returns the numbers of the first and the last line of a part, from 1 to Parts.
func (d *Day) Part(part uint64) (first, last uint64) {
	return d.Before + (part-1)*linesPerPart + 1, d.Before + min(part*linesPerPart, d.Lines)
}

// followedBy is a day without lines that opens as this one closes.
func (d *Day) followedBy(date store.Time) Day {
	next := Day{Tenant: d.Tenant, Date: date, Before: d.Before + d.Lines}
	for _, p := range d.Positions {
		next.Positions = append(next.Positions, Position{Currency: p.Currency, Opening: p.Closing, Closing: p.Closing})
	}
	return next
}

// runningDay is the day that takes lines now. It never goes back, not even with the zone.
func runningDay(ctx *fsm.Context, tenant string) Day {
	c, _ := calendars.Get(ctx, store.Text(tenant))
	if today := DateOf(ctx, ctx.Now); today > c.Running {
		c.Running = today
		calendars.Put(ctx, c)
	}
	return DayOf(ctx, tenant, c.Running)
}

// add counts a line, unless a sum would overflow.
func (d *Day) add(currency string, l *Line) error {
	p := entryOf(&d.Positions, Position{Currency: currency}, func(p Position) string { return p.Currency })
	total := entryOf(&p.Totals, Total{Movement: l.Movement}, func(t Total) Movement { return t.Movement })
	var closing, sum error
	p.Closing, closing = p.Closing.Plus(l.Amount)
	total.Amount, sum = total.Amount.Plus(l.Amount)
	total.Count++
	d.Lines++
	return cmp.Or(closing, sum)
}

// entryOf finds or inserts an entry in a copy of a sorted list: a row that was read shares its lists.
func entryOf[T any, K cmp.Ordered](list *[]T, blank T, key func(T) K) *T {
	at, found := slices.BinarySearchFunc(*list, key(blank), func(entry T, k K) int { return cmp.Compare(key(entry), k) })
	if *list = slices.Clone(*list); !found {
		*list = slices.Insert(*list, at, blank)
	}
	return &(*list)[at]
}
