package binding

import (
	"testing"

	"coffer/store"
)

func TestABoundCoversWhatRowsShowOfIt(t *testing.T) {
	const layout = "2006-01-02T15:04:05.000000"
	for _, c := range []struct {
		text                string
		hours               int64
		first, last, before string
	}{
		{"2026-05-04", 0, "2026-05-04T00:00:00.000000", "2026-05-04T23:59:59.999999", "2026-05-04T00:00:00.000000"},
		{"2026-05-04", 4, "2026-05-03T20:00:00.000000", "2026-05-04T19:59:59.999999", "2026-05-03T20:00:00.000000"},
		{"2026-05-04", -12, "2026-05-04T12:00:00.000000", "2026-05-05T11:59:59.999999", "2026-05-04T12:00:00.000000"},
		{"2026-05-04T09:15:30.120Z", 4, "2026-05-04T09:15:30.120000", "2026-05-04T09:15:30.120999", "2026-05-04T09:15:30.120000"},
		{"2026-05-04T09:15:30.120500Z", 0, "2026-05-04T09:15:30.120500", "2026-05-04T09:15:30.120999", "2026-05-04T09:15:30.121000"},
		{"2026-05-04T14:15:30 05:00", 0, "2026-05-04T09:15:30.000000", "2026-05-04T09:15:30.000999", "2026-05-04T09:15:30.000000"},
		{"1970-01-01T00:00:00Z", 0, "1970-01-01T00:00:00.000001", "1970-01-01T00:00:00.000999", "1970-01-01T00:00:00.000001"},
		{"0001-01-01", 0, "1970-01-01T00:00:00.000001", "1970-01-01T00:00:00.000001", "1970-01-01T00:00:00.000001"},
	} {
		b, err := ParseBound(c.text)
		offset := c.hours * store.Hour
		got := [3]string{b.First(offset).Std().Format(layout), b.Last(offset).Std().Format(layout), b.Before(offset).Std().Format(layout)}
		if want := [3]string{c.first, c.last, c.before}; err != nil || got != want {
			t.Errorf("%s at %+d hours: %v, %v; want %v", c.text, c.hours, got, err, want)
		}
	}
}

func TestAnAbsentBoundIsZeroAndAMalformedOneIsRefused(t *testing.T) {
	if b, err := ParseBound(""); err != nil || b.First(store.Hour) != 0 || b.Last(store.Hour) != 0 || b.Before(store.Hour) != 0 {
		t.Errorf("no text is %+v, %v", b, err)
	}
	for _, text := range []string{`""`, `"yesterday"`, `"2026-02-30"`, `"2026-05-04T09:15"`, `1700000000`} {
		if err := new(Bound).UnmarshalJSON([]byte(text)); err != errBound {
			t.Errorf("%s: %v", text, err)
		}
	}
}
