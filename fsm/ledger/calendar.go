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

// Calendar says on which day the built-in ledgers date an instant. It holds the offsets of its zone
// and not only the name, because the zone tables of replicas may differ.
type Calendar struct {
	Zone   string  `cbor:"1,keyasint"`
	Shifts []Shift `cbor:"2,keyasint,omitempty"` // oldest first; before the first, and without any, it is UTC
}

// Shift is an instant from which a zone is so many seconds ahead of UTC.
type Shift struct {
	At     store.Time `cbor:"1,keyasint,omitempty"`
	Offset int64      `cbor:"2,keyasint,omitempty"`
}

const calendarKey = "built-in"

var calendars = store.NewTable("ledger.calendar", func(*Calendar) store.ID { return calendarKey }).Since(2)

// CalendarOf returns the calendar in force. It follows settings.Timezone within a moment.
func CalendarOf(r store.Reader) Calendar {
	if c, ok := calendars.Get(r, calendarKey); ok {
		return c
	}
	return Calendar{Zone: "UTC"}
}

// passed counts the shifts up to an instant.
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

// CatchUp returns the calendar with a shift at tomorrow's noon, where no day changes. That corrects a stored
// calendar that has missed a shift, because its program had older zone tables.
func (c Calendar) CatchUp(now store.Time) Calendar {
	noon := store.Time(int64(c.DayAt(now)+1)*store.Day + 12*store.Hour - c.OffsetAt(now)*store.Second)
	c.Shifts = slices.Insert(slices.Clone(c.Shifts), c.passed(noon), Shift{noon, c.OffsetAt(noon)})
	return c
}

// Between returns the shifts after one instant and up to another.
func (c Calendar) Between(after, through store.Time) []Shift {
	return c.Shifts[c.passed(after):c.passed(through)]
}

// KindCalendar is the kind of the entry that tells auditors the calendar. The latest one counts for all entries.
const KindCalendar = ledgerchain.KindCalendar

// SetCalendar puts the leader's offsets for settings.Timezone in force. Another zone dates all history
// anew. For the same zone only the future changes, so no entry gets another day.
var SetCalendar = fsm.Command[Calendar, fsm.Nothing]{Name: "ledger.set_calendar/1", Since: 2, Rejects: fsm.Rejections{fsm.ErrNotPermitted}}

func setCalendar(ctx *fsm.Context, c Calendar) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	if c.Zone != settings.Timezone.Of(ctx) {
		return fsm.Nothing{}, nil // The setting has changed again.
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

// shiftsText is a list of pairs: seconds since 1970, and the offset from then on.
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

// Calendar returns the calendar that an entry states, if it is one that SetCalendar has written.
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
