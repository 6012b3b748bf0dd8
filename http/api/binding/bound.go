package binding

import (
	"strings"
	"time"

	"coffer/store"
)

// Bound is one end of a range of times, as a client has written it: a date or a
// timestamp. The zero value is absent, and its methods then return zero, else never.
//
// A date is a day of the API that is asked. The methods take the offset of that day's
// zone from UTC, in microseconds.
type Bound struct {
	at          store.Time
	date, given bool
}

// UTC is the offset of the APIs whose days begin at midnight UTC.
const UTC = 0

const errBound = Because("must be an RFC 3339 timestamp or a date")

// ParseBound reads a date, or an RFC 3339 timestamp. No text is no bound.
func ParseBound(text string) (Bound, error) {
	if text == "" {
		return Bound{}, nil
	}
	if day, err := time.Parse(time.DateOnly, text); err == nil {
		return Bound{at: store.TimeOf(day), date: true, given: true}, nil
	}
	at, err := ParseTime(strings.Replace(text, " ", "+", 1)) // A query makes a blank of the sign of an offset.
	if err != nil {
		return Bound{}, errBound
	}
	return Bound{at: at, given: true}, nil
}

// UnmarshalJSON reads what ParseBound does, but for the empty text.
func (b *Bound) UnmarshalJSON(value []byte) (err error) {
	if *b, err = ParseBound(strings.Trim(string(value), `"`)); !b.given {
		return errBound
	}
	return err
}

// Store is First in UTC. By it the OpenAPI documents know a time.
func (b Bound) Store() store.Time { return b.First(UTC) }

// First is where a range begins: at the timestamp, or with the day.
func (b Bound) First(offset int64) store.Time { return b.resolve(offset, 0, b.at) }

// Last is the inclusive end of a range: the last microsecond of the day, or of the
// timestamp's millisecond. Rows show milliseconds, so one that shows this time is in it.
func (b Bound) Last(offset int64) store.Time {
	return b.resolve(offset, store.Day-1, shown(b.at).Add(store.Millisecond-1))
}

// Before is the exclusive end of a range: exactly the rows that show an earlier day or
// time lie before it.
func (b Bound) Before(offset int64) store.Time {
	return b.resolve(offset, 0, shown(b.at.Add(store.Millisecond-1)))
}

func (b Bound) resolve(offset, intoDay int64, instant store.Time) store.Time {
	if !b.given {
		return 0
	}
	if b.date {
		instant = b.at.Add(intoDay - offset)
	}
	return max(1, instant) // Nothing has happened before 1970.
}

// shown is a time as answers show it.
func shown(at store.Time) store.Time { return at - at%store.Time(store.Millisecond) }
