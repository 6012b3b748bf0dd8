package wire

import (
	"errors"
	"testing"

	"coffer/http/api/binding"
	"coffer/store"
)

// parseSpan is what a text means as the start and as the end of a list's dates, in UTC.
func parseSpan(text []byte) (first, last store.Time, err error) {
	var p Paging
	err = errors.Join(p.Start.UnmarshalJSON(text), p.End.UnmarshalJSON(text))
	return p.Start.First(binding.UTC), p.End.Last(binding.UTC), err
}

func TestBothEndsOfASpanAreInclusive(t *testing.T) {
	for text, want := range map[string][2]string{
		`"2026-05-04"`:                    {"2026-05-04T00:00:00.000+00:00", "2026-05-05T00:00:00.000+00:00"},
		`"2026-05-04T09:15:30.120 04:00"`: {"2026-05-04T05:15:30.120+00:00", "2026-05-04T05:15:30.121+00:00"},
	} {
		first, last, err := parseSpan([]byte(text))
		p := Dates{first, last}
		if got := [2]string{Time(first).String(), Time(last + 1).String()}; err != nil || got != want {
			t.Errorf("%s is %v: %v", text, got, err)
		}
		if p.Covers(first-1) || !p.Covers(first) || !p.Covers(last) || p.Covers(last+1) {
			t.Errorf("%s covers other moments", text)
		}
	}
}

func FuzzMembers(f *testing.F) {
	for _, seed := range []string{`12`, `"12"`, `0`, `"-1"`, `1e3`, `"9007199254740992"`, `"1970-01-01"`, `"2026-05-04T09:15:30Z"`} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		var id ID
		var inPath PathID
		_ = inPath.UnmarshalJSON([]byte(text))
		if err := id.UnmarshalJSON([]byte(text)); err == nil && (id == 0) != (text == "null") || id > binding.MaxInteger || inPath > binding.MaxInteger {
			t.Errorf("is %d, and %d in a path", id, inPath)
		}
		if first, last, err := parseSpan([]byte(text)); err == nil && text != "null" && (first == 0 || last < first) {
			t.Errorf("spans %d to %d", first, last)
		}
	})
}
