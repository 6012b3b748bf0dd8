package ledgerimport

import (
	"fmt"
	"strings"
	"testing"

	"coffer/http/service/books"
)

func TestATimeWithAZoneCountsOnItsDayInTheLedger(t *testing.T) {
	const moved, unknown = "is on another day", "is not known"
	for _, c := range []struct{ zone, written, day, warning string }{
		{"Europe/Berlin", "2025-12-31T23:30:00Z", "2026-01-01", moved},
		{"Europe/Berlin", "2025-12-31T22:59:59.999Z", "2025-12-31", ""},
		{"Europe/Berlin", "2025-06-30 22:00 UTC", "2025-07-01", moved},
		{"Europe/Berlin", "2026-01-01T00:30:00+01:00", "2026-01-01", ""},
		{"Europe/Berlin", "2025-12-31 18:00:00 -0500 EST", "2026-01-01", moved},
		{"Europe/Berlin", "12/31/2025 6:00 PM GMT-5", "2026-01-01", moved},
		{"Europe/Berlin", "12/31/2025 12:30 AM -05", "2025-12-31", ""},
		{"Europe/Berlin", "31.12.2025 18:00 America/New_York", "2026-01-01", moved},
		{"Europe/Berlin", "2025-12-31 23:30:00", "2025-12-31", ""},
		{"Europe/Berlin", "12/31/2025 11:30 PM", "2025-12-31", ""},
		{"Europe/Berlin", "2025-12-31 23:30 CST", "2025-12-31", unknown},
		{"America/New_York", "2026-01-01T04:59:00Z", "2025-12-31", moved},
		{"UTC", "2026-01-01T05:29:00+05:30[Asia/Kolkata]", "2025-12-31", moved},
	} {
		zone, err := books.LoadZone(c.zone)
		if err != nil {
			t.Fatal(err)
		}
		p := read(t, header+fmt.Sprintf("%s,1,,,cash,asset,EUR,1,\n%[1]s,1,,,fees,revenue,EUR,,1\n", c.written), Options{Zone: zone})
		got, warnings := booked(p), strings.Join(p.Warnings, "\n")
		if len(got) != 1 || !strings.HasPrefix(got[0], c.day) || !strings.Contains(warnings, c.warning) || (warnings == "") != (c.warning == "") {
			t.Errorf("%s in %s: got %q and %q, want %s and %q", c.written, c.zone, got, warnings, c.day, c.warning)
		}
	}
}
