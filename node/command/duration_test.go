package command

import (
	"testing"
	"time"
)

func TestADurationMayBeWholeDays(t *testing.T) {
	for text, want := range map[string]time.Duration{"1d": 24 * time.Hour, "0d": 0, "90m": 90 * time.Minute, "0": 0} {
		if got, ok := parseDuration(text); !ok || got != want {
			t.Errorf("%s is read as %v, %t; want %v", text, got, ok, want)
		}
	}
	for _, text := range []string{"", "d", "1", "1.5d", "-1d", "1d12h", "1w", "106752d"} {
		if got, ok := parseDuration(text); ok {
			t.Errorf("%q is read as %v", text, got)
		}
	}
}
