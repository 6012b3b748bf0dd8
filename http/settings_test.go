package http

import "testing"

func TestOnlyAZoneWithoutSummerTimeBecomesAnOffset(t *testing.T) {
	for name, want := range map[string]string{"Asia/Dubai": "+04:00", "UTC": "UTC", "Europe/Berlin": "Europe/Berlin", "-05:00": "-05:00"} {
		if got := fixedOffset(name); got != want {
			t.Errorf("%s becomes %s", name, got)
		}
	}
}
