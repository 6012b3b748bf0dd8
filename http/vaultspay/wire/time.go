package wire

import (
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
func (t *Time) UnmarshalJSON(value []byte) (err error) {
	var b binding.Bound
	if string(value) != "null" {
		err = b.UnmarshalJSON(value)
	}
	*t = Time(b.First(binding.UTC))
	return err
}
