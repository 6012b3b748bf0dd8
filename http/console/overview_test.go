package console_test

import (
	"strings"
	"testing"
	"time"

	"coffer/fsm/identity"
)

func TestSummariesClaimNoMoreThanIsTrue(t *testing.T) {
	t.Parallel()
	o := openOffice(t)
	auditor := o.Enters(o.Hires("aida", identity.Auditor))
	for end := time.Now().Add(20 * time.Second); !strings.Contains(auditor.Get("/console").Text, "Verified") && time.Now().Before(end); {
		time.Sleep(50 * time.Millisecond)
	}
	o.payout(200_000)
	auditor.Get("/console").Reads("Verified up to entry 1")
	auditor.Get("/console/deliveries").Reads("mails cannot be sent")
}
