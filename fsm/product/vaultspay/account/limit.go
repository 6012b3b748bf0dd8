package account

import (
	"slices"
	"strconv"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/fsm/wallet/limits"
	"coffer/store"
)

// Subject is whose payments limits count. The caller has found it in its own tenant.
type Subject string

// OfCard is a card and all that follow it, by the number of the first.
func OfCard(first uint64) Subject { return Subject("card/" + strconv.FormatUint(first, 10)) }

// OfUser is a holder. Limits hold for each currency by itself.
func OfUser(holder uint64) Subject { return Subject("user/" + strconv.FormatUint(holder, 10)) }

// Limit is one limit of the settings as it stands for a subject.
type Limit struct {
	Type      Type   `cbor:"1,keyasint"`
	Frequency string `cbor:"2,keyasint"` // ONE_TIME, DAILY or MONTHLY
	Measure   string `cbor:"3,keyasint"` // LIMIT or COUNT
	Value     int64  `cbor:"4,keyasint"`
	Highest   int64  `cbor:"5,keyasint"`
	Used      int64  `cbor:"6,keyasint,omitempty"` // in the present window
}

// Counts tells a limit of how many payments from one of how much.
func (l *Limit) Counts() bool { return l.Measure == "COUNT" }

// Slots is how many different limits there can be.
const Slots = 18

// Slot numbers the limit from 1 to Slots, whichever others the settings have.
func (l *Limit) Slot() uint64 {
	slot := 6*slices.Index([]Type{Purchase, Withdrawal, Transfer}, l.Type) + slices.Index([]string{"ONE_TIME", "DAILY", "MONTHLY"}, l.Frequency)
	if l.Counts() {
		slot += 3
	}
	return uint64(slot + 1)
}

// Slug names the limit under a configuration, such as VP_DIRECT_TRANSFER.
func (l *Limit) Slug(config string) string {
	return l.Frequency + "_" + string(l.Type) + "_MAX_EQ_" + config + "_" + l.Measure
}

// allowance is what a subject has chosen and used.
type allowance struct {
	Subject Subject  `cbor:"1,keyasint"`
	Chosen  []choice `cbor:"2,keyasint,omitempty"`
	Uses    []use    `cbor:"3,keyasint,omitempty"`
}

type choice struct {
	Slot  uint64 `cbor:"1,keyasint"`
	Value int64  `cbor:"2,keyasint"`
}

type use struct {
	Of    string `cbor:"1,keyasint"` // type and currency
	Day   window `cbor:"2,keyasint"`
	Month window `cbor:"3,keyasint"`
}

// window is the latest day or month with payments.
type window struct {
	Number int64 `cbor:"1,keyasint"`
	Amount int64 `cbor:"2,keyasint"`
	Count  int64 `cbor:"3,keyasint"`
}

var allowances = store.NewTable("account.allowances", func(a *allowance) store.Text { return store.Text(a.Subject) }).Scattered(store.ByKey)

func allowanceOf(r store.Reader, s Subject) allowance {
	a, _ := allowances.Get(r, store.Text(s))
	a.Subject = s
	return a
}

func (a *allowance) use(of Type, currency string) *use {
	return entryOf(&a.Uses, use{Of: string(of) + currency}, func(u use) string { return u.Of })
}

func windowsOf(r store.Reader, at store.Time) (day, month int64) {
	date := DateOf(r, at)
	month, _ = limits.MonthOf(date)
	return int64(date) / store.Day, month
}

// add counts in the window of a number, unless that has passed.
func (w *window) add(number, amount, count int64) {
	if number > w.Number {
		*w = window{Number: number}
	}
	if number == w.Number {
		w.Amount, w.Count = min(max(0, w.Amount+amount), int64(ledger.MaxAmount)), max(0, w.Count+count)
	}
}

func (w *window) used(number int64, l *Limit) int64 {
	switch {
	case number > w.Number:
		return 0
	case l.Counts():
		return w.Count
	}
	return w.Amount
}

// Limits returns those of a subject for one type of payment, with their use in a currency.
func Limits(r store.Reader, s Subject, of Type, currency string, now store.Time) []Limit {
	a, list := allowanceOf(r, s), make([]Limit, 0, 4)
	u := a.use(of, currency)
	day, month := windowsOf(r, now)
	for _, set := range settings.Limits.Of(r) {
		if Type(set.Type) != of {
			continue
		}
		l := Limit{Type: of, Frequency: set.Frequency, Measure: set.Measure, Value: int64(set.Usual), Highest: int64(set.Highest)}
		if at := slices.IndexFunc(a.Chosen, func(c choice) bool { return c.Slot == l.Slot() }); at >= 0 {
			l.Value = min(a.Chosen[at].Value, l.Highest)
		}
		switch l.Frequency {
		case "DAILY":
			l.Used = u.Day.used(day, &l)
		case "MONTHLY":
			l.Used = u.Month.used(month, &l)
		}
		list = append(list, l)
	}
	return list
}

// Exceeded returns the first limit that one more payment would break, those of amounts first.
func Exceeded(ctx *fsm.Context, s Subject, of Type, currency string, amount ledger.Amount) (Limit, bool) {
	list := Limits(ctx, s, of, currency, ctx.Now)
	at := slices.IndexFunc(list, func(l Limit) bool { return !l.Counts() && l.Used+int64(amount) > l.Value })
	if at < 0 {
		at = slices.IndexFunc(list, func(l Limit) bool { return l.Counts() && l.Used >= l.Value })
	}
	if at < 0 {
		return Limit{}, false
	}
	return list[at], true
}

// Choose gives a limit of a subject its Value from now on. More than the highest never counts.
func Choose(ctx *fsm.Context, s Subject, l Limit) {
	a := allowanceOf(ctx, s)
	entryOf(&a.Chosen, choice{Slot: l.Slot()}, func(c choice) uint64 { return c.Slot }).Value = l.Value
	allowances.Put(ctx, a)
}

// Count sets what the transaction uses of a subject's limits, in the windows in which it
// began. At zero it is no payment any more.
func (t *Transaction) Count(ctx *fsm.Context, s Subject, amount ledger.Amount) {
	if amount == t.Counted {
		return
	}
	a := allowanceOf(ctx, s)
	u := a.use(t.Type, t.Currency)
	day, month := windowsOf(ctx, t.At)
	if t.At == ctx.Now { // a zone that was moved back must not leave new payments uncounted
		day, month = max(day, u.Day.Number), max(month, u.Month.Number)
	}
	more, payments := int64(amount-t.Counted), int64(min(amount, 1)-min(t.Counted, 1))
	u.Day.add(day, more, payments)
	u.Month.add(month, more, payments)
	allowances.Put(ctx, a)
	t.Counted = amount
}
