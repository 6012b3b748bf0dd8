package inquiry

import (
	"testing"

	"coffer/fsm/identity/kyc"
)

func TestLinksOfProductionLeadToTheFirstHost(t *testing.T) {
	if got := originOf(true, []string{"api.example.org", "old.example.org"}); got != "https://api.example.org" {
		t.Errorf("they lead to %q", got)
	}
}

func TestAnOldLinkTellsNoResult(t *testing.T) {
	for _, status := range []kyc.Status{kyc.Created, kyc.Pending, kyc.Verified, kyc.Rejected} {
		k := kyc.Case{Status: status, ExpiresAt: 100}
		if before, after := stateOfLink(&k, 99), stateOfLink(&k, 100); before != status || after != expired {
			t.Errorf("the link of a %s case is %s, and then %s", status, before, after)
		}
	}
}
