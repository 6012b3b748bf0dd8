package outbox

import (
	"coffer/fsm"
	"coffer/fsm/serial"
	"coffer/store"
)

// Logged is one attempt to deliver to an endpoint. It is listed for 30 days.
type Logged struct {
	Number         uint64     `cbor:"1,keyasint"`
	Subscription   store.ID   `cbor:"2,keyasint"`
	Letter         store.ID   `cbor:"3,keyasint"`
	Type           string     `cbor:"4,keyasint"`
	Attempt        int64      `cbor:"5,keyasint"`           // from 1
	Status         Status     `cbor:"6,keyasint"`           // of the delivery after it
	Answer         int64      `cbor:"7,keyasint,omitempty"` // HTTP status, 0 for none
	DurationMillis int64      `cbor:"8,keyasint,omitempty"`
	At             store.Time `cbor:"9,keyasint"`
}

const attemptNumbers serial.Kind = "outbox.attempt"

var attemptLog = store.NewTable("outbox.attempts", func(l *Logged) store.Uint64 { return store.Uint64(l.Number) })

// AttemptLog lists the attempts at an endpoint: those that led to a status, or all for "".
func AttemptLog(subscription store.ID, s Status) serial.List {
	return attemptNumbers.In(string(subscription) + "/" + string(s))
}

// LoggedAt returns what a number of AttemptLog stands for.
func LoggedAt(r store.Reader, number uint64) Logged {
	l, _ := attemptLog.Get(r, store.Uint64(number))
	return l
}

func logAttempt(ctx *fsm.Context, d *Delivery, a Attempt) {
	l := Logged{attemptNumbers.Next(ctx), d.Subscription, d.Letter, d.Type, d.Attempts, d.Status, a.Answer, a.DurationMillis, ctx.Now}
	attemptLog.Put(ctx, l)
	AttemptLog(l.Subscription, "").Add(ctx, l.Number)
	AttemptLog(l.Subscription, l.Status).Add(ctx, l.Number)
}

// forget removes the oldest attempt of the log.
func (l *Logged) forget(ctx *fsm.Context) {
	attemptLog.Delete(ctx, store.Uint64(l.Number))
	AttemptLog(l.Subscription, "").Shift(ctx)
	AttemptLog(l.Subscription, l.Status).Shift(ctx)
}
