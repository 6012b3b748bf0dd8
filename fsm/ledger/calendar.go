package ledger

import (
	"slices"
	"sort"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/ledgerchain"
	"coffer/ledgerchain/rules"
	"coffer/store"
)

// Calendar maps an instant to its date in the built-in ledgers. It stores the UTC offsets of the time zone as well as its
// name, because replicas may have different time zone databases and must still compute the same date.
type Calendar struct {
	Zone   string  `cbor:"1,keyasint"`
	Shifts []Shift `cbor:"2,keyasint,omitempty"` // oldest first; UTC applies before the first, or if there is none
}

// Shift is a change of a time zone's offset. From the instant At on, the zone is Offset seconds ahead of UTC.
type Shift struct {
	At     store.Time `cbor:"1,keyasint,omitempty"`
	Offset int64      `cbor:"2,keyasint,omitempty"`
}

const calendarKey = "built-in"

var calendars = store.NewTable("ledger.calendar", func(*Calendar) store.ID { return calendarKey }).Since(2)

// CalendarOf returns the current calendar. After a change of settings.Timezone it lags for a moment, until the leader has
// submitted SetCalendar.
func CalendarOf(r store.Reader) Calendar {
	if c, ok := calendars.Get(r, calendarKey); ok {
		return c
	}
	return Calendar{Zone: "UTC"}
}

// passed returns the number of shifts at or before the given instant.
func (c Calendar) passed(at store.Time) int {
	return sort.Search(len(c.Shifts), func(i int) bool { return c.Shifts[i].At > at })
}

// OffsetAt is how many seconds the zone is ahead of UTC at an instant.
func (c Calendar) OffsetAt(at store.Time) int64 {
	if n := c.passed(at); n > 0 {
		return c.Shifts[n-1].Offset
	}
	return 0
}

// DayAt returns the date of an instant.
func (c Calendar) DayAt(at store.Time) Day { return DayOf(at.Add(c.OffsetAt(at) * store.Second)) }

// CatchUp returns a copy of the calendar with an extra shift at noon tomorrow, to the offset that applies then.
//
// The leader uses it to correct a stored calendar that has missed a shift, because it was computed from an older time
// zone database. SetCalendar never replaces past shifts, so the correction has to lie in the future. It is placed at noon
// because a change of the offset does not change the date there.
func (c Calendar) CatchUp(now store.Time) Calendar {
	noon := store.Time(int64(c.DayAt(now)+1)*store.Day + 12*store.Hour - c.OffsetAt(now)*store.Second)
	c.Shifts = slices.Insert(slices.Clone(c.Shifts), c.passed(noon), Shift{noon, c.OffsetAt(noon)})
	return c
}

// Between returns the shifts that are later than after, and not later than through.
func (c Calendar) Between(after, through store.Time) []Shift {
	return c.Shifts[c.passed(after):c.passed(through)]
}

// KindCalendar is the kind of the chain entry that records the calendar for auditors. The latest such entry applies to
// all entries of the chain, including earlier ones.
const KindCalendar = ledgerchain.KindCalendar

// SetCalendar stores the offsets that the leader has computed for settings.Timezone. If the zone has changed, the whole
// history of the built-in ledgers is dated and indexed again. If the zone is the same, only future shifts are replaced,
// so no existing entry changes its date.
var SetCalendar = fsm.Command[Calendar, fsm.Nothing]{Name: "ledger.set_calendar/1", Since: 2, Rejects: fsm.Rejections{fsm.ErrNotPermitted}}

func setCalendar(ctx *fsm.Context, c Calendar) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	if c.Zone != settings.Timezone.Of(ctx) {
		return fsm.Nothing{}, nil // The setting has changed again since the leader computed c.
	}
	before := CalendarOf(ctx)
	if c.Zone == before.Zone {
		c.Shifts = slices.Concat(before.Shifts[:before.passed(ctx.Now)], c.Shifts[c.passed(ctx.Now):])
	}
	calendars.Put(ctx, c)
	if c.Zone != before.Zone {
		indexAnew(ctx)
	}
	_, err := Post(ctx, &Transaction{Module: AuditModule, Kind: KindCalendar, Public: []Member{Text("zone", c.Zone), Value("shifts", c.shiftsText())}})
	return fsm.Nothing{}, err
}

// shiftsText returns the shifts as a JSON array of pairs. Each pair holds a time in seconds since 1970, and the offset
// that applies from then on.
func (c Calendar) shiftsText() string {
	text := []byte{'['}
	for i, s := range c.Shifts {
		if i > 0 {
			text = append(text, ',')
		}
		text = ledgerchain.AppendInt(append(text, '['), int64(s.At)/store.Second)
		text = append(ledgerchain.AppendInt(append(text, ','), s.Offset), ']')
	}
	return string(text) + "]"
}

// Calendar returns the calendar that the entry records. It reports false unless SetCalendar wrote the entry.
func (f *Fact) Calendar() (c Calendar, ok bool) {
	if f.Module != AuditModule || f.Kind != KindCalendar {
		return c, false
	}
	c.Zone = f.PublicText("zone")
	shifts, ok := rules.ParseCalendar(f.row.Payload())
	for _, s := range shifts {
		c.Shifts = append(c.Shifts, Shift{store.Time(s[0] * store.Second), s[1]})
	}
	return c, ok
}
