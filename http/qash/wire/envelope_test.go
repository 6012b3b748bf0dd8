package wire

import (
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/http/api"
)

func TestAKeyWithTooManyPendingRequestsIsToldToReplaceItself(t *testing.T) {
	p := api.ProblemOf(fsm.ErrApproverRequired.With(fsm.Number("max", 100)), true)
	got := string(envelope{}.Problem(nil, Stopped[p.Code], p))
	if !strings.Contains(got, "/replace") || !strings.Contains(got, " 100 ") || strings.Contains(got, "approvalId") {
		t.Errorf("the response is %s", got)
	}
}
