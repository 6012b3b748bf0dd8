package wire

import (
	"cmp"
	"strings"
	"time"

	"coffer/http/api/binding"
	"coffer/store"
)

// Time is a store.Time as the contract writes it. Zero is absent in a request, and null in
// an answer, whose member then needs the tag nullable:"true".
type Time store.Time

// Store is the time as the rest of the program has it.
func (t Time) Store() store.Time { return store.Time(t) }

// String is the timestamp without quotes.
func (t Time) String() string { return t.Store().Std().UTC().Format("2006-01-02T15:04:05.000-07:00") }

// MarshalJSON writes the timestamp, or null for zero.
func (t Time) MarshalJSON() ([]byte, error) {
	if t == 0 {
		return []byte("null"), nil
	}
	return []byte(`"` + t.String() + `"`), nil
}

// UnmarshalJSON reads RFC 3339, or a date for its first moment in UTC.
func (t *Time) UnmarshalJSON(value []byte) error {
	first, _, err := parseSpan(value)
	*t = Time(first)
	return err
}

// End is the inclusive end of a span: a date means its last moment.
type End store.Time

// Store is the time as the rest of the program has it.
func (e End) Store() store.Time { return store.Time(e) }

// UnmarshalJSON reads RFC 3339 or a date.
func (e *End) UnmarshalJSON(value []byte) error {
	_, last, err := parseSpan(value)
	*e = End(last)
	return err
}

// parseSpan returns the first and last moment of a day, or of the millisecond that answers
// would show. Neither is zero, which means absent.
func parseSpan(value []byte) (first, last store.Time, err error) {
	if string(value) == "null" {
		return 0, 0, nil
	}
	text := strings.Trim(string(value), `"`)
	if day, err := time.Parse(time.DateOnly, text); err == nil {
		return cmp.Or(store.TimeOf(day), 1), store.TimeOf(day).Add(store.Day - 1), nil
	}
	if first, err = binding.ParseTime(strings.Replace(text, " ", "+", 1)); err != nil { // a query has made a blank of it
		return 0, 0, binding.Reason("must be an RFC 3339 timestamp or a date")
	}
	return cmp.Or(first, 1), first - first%1000 + 999, nil
}
