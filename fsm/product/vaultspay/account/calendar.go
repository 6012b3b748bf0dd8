package account

import (
	"time"

	"coffer/fsm"
	"coffer/fsm/outbox"
	"coffer/fsm/settings"
	"coffer/store"
)

// calendar is how far the days of a tenant with accounts have come.
type calendar struct {
	Tenant  string     `cbor:"1,keyasint"`
	Running store.Time `cbor:"2,keyasint"` // all dates before it are final
	Untold  store.Time `cbor:"3,keyasint"` // the first date without its event
}

var (
	calendars = store.NewTable("account.calendars", func(c *calendar) store.Text { return store.Text(c.Tenant) })
	byUntold  = store.AddIndex(calendars, "untold", func(c *calendar) (store.Time, bool) { return c.Untold, true })
)

// Running is the first date of a tenant that is not final. Without accounts that is today.
func Running(r store.Reader, tenant string, now store.Time) store.Time {
	if c, ok := calendars.Get(r, store.Text(tenant)); ok {
		return c.Running
	}
	return DateOf(r, now)
}

// ReadyEvent says that a day is final. Its fact "date" is like 2026-05-04.
const ReadyEvent = "settlement.ready"

// CloseDays makes a day that has ended final, for some tenants. The leader submits it.
var CloseDays = fsm.Command[fsm.Nothing, fsm.Nothing]{Name: "account.close_days/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted}}

const closedAtOnce = 256

func closeDays(ctx *fsm.Context, _ fsm.Nothing) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	today := DateOf(ctx, ctx.Now)
	oldest, _ := store.Collect(byUntold.Scan(ctx, store.All{}, nil), closedAtOnce)
	for _, c := range oldest {
		if c.Untold >= today {
			break
		}
		outbox.Publish(ctx, outbox.Event{Kind: ReadyEvent, Tenant: c.Tenant, Facts: []fsm.Detail{fsm.Text("date", c.Untold.Std().Format(time.DateOnly))}})
		c.Running, c.Untold = max(c.Running, today), c.Untold.Add(store.Day)
		calendars.Put(ctx, c)
	}
	return fsm.Nothing{}, nil
}

// NextClose is when CloseDays has something to do; false for never.
func NextClose(r store.Reader) (store.Time, bool) {
	for date := range byUntold.Keys(r, store.All{}, nil) {
		return date.Add(store.Day - settings.DayOffset.Of(r)), true
	}
	return 0, false
}
