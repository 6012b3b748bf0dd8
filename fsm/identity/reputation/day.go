package reputation

import (
	"iter"

	"coffer/fsm"
	"coffer/store"
)

// Day is what a user earned on one day (UTC).
type Day struct {
	Day    store.Time `cbor:"1,keyasint"`
	Tenant string     `cbor:"2,keyasint"`
	User   store.ID   `cbor:"3,keyasint"`
	Weight int64      `cbor:"4,keyasint"`
	Events int64      `cbor:"5,keyasint"`
	LastAt store.Time `cbor:"6,keyasint"`
}

// KeptDays is for how many days it is known what a user earned on each.
const KeptDays = 31

// progress is how many events are in the sums of days.
type progress struct {
	Events uint64 `cbor:"1,keyasint"`
}

type dayKey = store.Pair[store.Time, store.Pair[store.Text, store.ID]]

var (
	days = store.NewTable("reputation.days", func(d *Day) dayKey {
		return store.PairOf(d.Day, store.PairOf(store.Text(d.Tenant), d.User))
	})
	closed = store.NewTable("reputation.closed", func(*progress) store.ID { return "events" })
)

// Closed is how many events are of days that are over and summed up. What everybody
// sees of daily scores changes with it alone.
func Closed(r store.Reader) uint64 {
	p, _ := closed.Get(r, "events")
	return p.Events
}

// CloseDays sums up events of days that are over, a few thousand at a time, and
// shows the scores that they led to.
var CloseDays = fsm.Command[fsm.Nothing, fsm.Nothing]{
	Name: "reputation.close_days/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted}, System: true,
}

// DayIsOver tells that CloseDays has something to do at a time.
func DayIsOver(r store.Reader, now store.Time) bool {
	next := Closed(r)
	return next < events.Length(r) && events.At(r, next).At < now.Day()
}

// closedAtOnce bounds the events, and the old rows, that one command looks at.
const closedAtOnce = 4096

func closeDays(ctx *fsm.Context, _ fsm.Nothing) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	midnight := ctx.Now.Day()
	next := Closed(ctx)
	end := min(events.Length(ctx), next+closedAtOnce)
	for ; next < end; next++ {
		e := events.At(ctx, next)
		if e.At >= midnight {
			break
		}
		addToDay(ctx, &e)
		show(ctx, &e, next+1)
	}
	closed.Put(ctx, progress{Events: next})
	forgetDays(ctx, midnight.Add(-KeptDays*store.Day))
	return fsm.Nothing{}, nil
}

func addToDay(ctx *fsm.Context, e *Event) {
	day := e.At.Day()
	d, _ := days.Get(ctx, store.PairOf(day, store.PairOf(store.Text(e.Tenant), e.User)))
	days.Put(ctx, Day{
		Day: day, Tenant: e.Tenant, User: e.User, Weight: saturate(d.Weight, e.Weight), Events: d.Events + 1, LastAt: e.At,
	})
}

// show lets everybody see the score after an event, unless they see a later one.
func show(ctx *fsm.Context, e *Event, last uint64) {
	s := Of(ctx, e.Tenant, e.User)
	if s.Shown == nil || s.Shown.Last >= last {
		return
	}
	s.Shown = &Standing{Score: e.Score, Events: s.Shown.Events + 1, LastAt: e.At, Last: last}
	if last == s.Last {
		s.Shown = nil
	}
	scores.Put(ctx, s)
}

// hide keeps the score as everybody sees it now, before an event, or lets them see
// it live.
func (s *Score) hide(daily bool) {
	switch {
	case !daily:
		s.Shown = nil
	case s.Shown == nil:
		s.Shown = &Standing{Score: s.Score, Events: s.Events, LastAt: s.LastAt, Last: s.Last}
	}
}

func forgetDays(ctx *fsm.Context, before store.Time) {
	var old []dayKey
	for _, d := range days.Scan(ctx, store.All{}, nil) {
		if d.Day >= before || len(old) == closedAtOnce {
			break
		}
		old = append(old, store.PairOf(d.Day, store.PairOf(store.Text(d.Tenant), d.User)))
	}
	for _, key := range old {
		days.Delete(ctx, key)
	}
}

// Earned visits what the users of a tenant earned on each day from one on, as far
// as days are closed.
func Earned(r store.Reader, tenant string, from, now store.Time) iter.Seq[Day] {
	return func(yield func(Day) bool) {
		for day := from.Day(); day <= now; day = day.Add(store.Day) {
			for _, d := range days.Scan(r, store.PairOf(day, store.Text(tenant)), nil) {
				if !yield(d) {
					return
				}
			}
		}
	}
}

// Open visits the events of a tenant at or after a time that are in no sum of a day
// yet.
func Open(r store.Reader, tenant string, at store.Time) iter.Seq[Event] {
	return since(r, tenant, at, Closed(r))
}
