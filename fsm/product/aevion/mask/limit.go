package mask

import (
	"math"
	"time"

	"coffer/fsm/ledger"
	"coffer/fsm/wallet/limits"
	"coffer/store"
)

// Window is the time for which a limit holds, before it starts anew.
type Window string

// The windows.
const (
	Total Window = "total" // the life of the card
	Month Window = "month" // of the calendar, in UTC
)

// Limit is the most that a card may pay within a window, in its currency.
type Limit struct {
	Window Window        `cbor:"1,keyasint"`
	Amount ledger.Amount `cbor:"2,keyasint"`
}

// number tells the windows of a limit apart.
func (l *Limit) number(now store.Time) int64 {
	if l.Window == Total {
		return 0
	}
	month, _ := limits.MonthOf(now)
	return month
}

// spent is what counts against a limit.
type spent struct {
	Window int64         `cbor:"1,keyasint,omitempty"` // its number
	Amount ledger.Amount `cbor:"2,keyasint"`
}

// Usage is what a card was used for so far. It has a row of its own, since every charge
// rewrites it.
type Usage struct {
	Card     store.ID `cbor:"1,keyasint"`
	Spent    []spent  `cbor:"2,keyasint,omitempty"` // one for each limit
	Latest   []moment `cbor:"3,keyasint,omitempty"` // charges of any state, as many as the risk asks for
	Merchant store.ID `cbor:"4,keyasint,omitempty"` // who has first been paid by its number
	Country  string   `cbor:"5,keyasint,omitempty"` // of the first payment that says one
	Charges  Counts   `cbor:"6,keyasint"`
	Last     uint64   `cbor:"7,keyasint,omitempty"` // number + 1 of the latest charge
}

// moment is when a charge was.
type moment struct {
	At store.Time `cbor:"1,keyasint"`
}

var usages = store.NewTable("card.usages", func(u *Usage) store.ID { return u.Card }).Scattered(store.ByKey)

// UsageOf returns what a card was used for.
func UsageOf(r store.Reader, card store.ID) Usage {
	u, _ := usages.Get(r, card)
	u.Card = card
	return u
}

// Left is what a card may still pay at a time.
func (u *Usage) Left(c *Card, now store.Time) ledger.Amount {
	left := ledger.Amount(math.MaxInt64)
	for i := range c.Terms.Limits {
		l := &c.Terms.Limits[i]
		left = min(left, l.Amount-u.spent(i, l.number(now)))
	}
	return left
}

func (u *Usage) spent(limit int, window int64) ledger.Amount {
	if limit >= len(u.Spent) || u.Spent[limit].Window != window {
		return 0
	}
	return u.Spent[limit].Amount
}

// spend counts an amount against all limits, or gives it back below zero: never more
// than was spent in this window.
func (u *Usage) spend(c *Card, now store.Time, amount ledger.Amount) {
	after := make([]spent, len(c.Terms.Limits))
	for i := range after {
		window := c.Terms.Limits[i].number(now)
		after[i] = spent{window, max(0, u.spent(i, window)+amount)}
	}
	u.Spent = after
}

// renewal is when a limit starts anew, if one does.
func (c *Card) renewal(now store.Time) store.Time {
	for _, l := range c.Terms.Limits {
		if l.Window == Month {
			year, month, _ := now.Std().Date()
			return store.TimeOf(time.Date(year, month+1, 1, 0, 0, 0, 0, time.UTC))
		}
	}
	return math.MaxInt64
}
