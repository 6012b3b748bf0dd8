package operator

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"coffer/http/admin"
	"coffer/http/api"
	"coffer/http/service/auditlog"
	"coffer/node/exit"
)

func TestAReasonThatNoNodeRecordsIsAUsageError(t *testing.T) {
	reasons := []string{"ticket 4711", strings.Repeat("ü", 250), strings.Repeat("x", 501), "a\xffb", "a\u2028b"}
	for r := range rune(0xa1) {
		reasons = append(reasons, "a"+string(r)+"b")
	}
	o := NewOperator(t.TempDir()) // No node runs there, so a reason that passes ends as unreachable.
	for _, reason := range reasons {
		o.Reason = reason
		want := exit.ExitUnreachable
		if _, err := (admin.Deps{}).Identify(&http.Request{Header: http.Header{api.HeaderReason: {reason}}}); err != nil {
			want = exit.ExitUsage
		}
		_, ofCall := o.Status(t.Context())
		_, ofStream := o.Backup(t.Context(), io.Discard, admin.BackupOrder{}, nil)
		for _, err := range []error{ofCall, ofStream} {
			if exit.CodeOf(err) != want || want == exit.ExitUsage && !strings.Contains(err.Error(), "COFFER_REASON") {
				t.Errorf("the reason %q ends with %v", reason, err)
			}
		}
	}
}

func TestRecordsSayWhereOlderActsAreIfTheListingWantsThem(t *testing.T) {
	for _, c := range []struct {
		listing           AuditListing
		olderActs, remark bool
	}{
		{AuditListing{}, true, true},
		{AuditListing{Source: auditlog.Staff}, true, true},
		{AuditListing{}, false, false},
		{AuditListing{After: 7}, true, false},
		{AuditListing{Source: auditlog.Operators}, true, false},
	} {
		var said strings.Builder
		c.listing.Remarks = &said
		err := c.listing.remarkOn(c.olderActs)
		if err != nil || strings.Contains(said.String(), "--format sentences") != c.remark {
			t.Errorf("%+v says %q: %v", c, said.String(), err)
		}
	}
}
