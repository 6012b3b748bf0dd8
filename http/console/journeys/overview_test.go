package journeys_test

import (
	"strings"
	"testing"
	"time"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
)

func TestSummariesClaimNoMoreThanIsTrue(t *testing.T) {
	t.Parallel()
	o := consoletest.OpenOffice(t)
	auditor := o.Enters(o.Hires("aida", identity.Auditor))
	for end := time.Now().Add(2 * time.Minute); !strings.Contains(auditor.Get("/console").Text, "No fault found") && time.Now().Before(end); {
		time.Sleep(50 * time.Millisecond)
	}
	o.Payout(200_000)
	auditor.Get("/console").Reads("Chain No fault found Checked today at", "1 new entry since").Lacks("up to entry")
	auditor.Get("/console/deliveries").Reads("mails cannot be sent")
}
