package inquiry

import (
	"slices"
	"strconv"
	"testing"

	"coffer/fsm/identity/kyc"
	"coffer/store"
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

func TestNoLinkAndNoPartnerCanTakeThePlacesOfAll(t *testing.T) {
	var a arrivals
	var leave func()
	admitted := func(tenant string, link func(int) string) (count int) {
		for i := range 2 * maxArrivals {
			if done, ok := a.enter(tenant, store.ID(tenant+link(i))); ok {
				count, leave = count+1, done
			}
		}
		return count
	}
	got := []int{admitted("a", func(int) string { return "one" }), admitted("a", strconv.Itoa), admitted("b", strconv.Itoa), admitted("c", strconv.Itoa)}
	leave()
	if got = append(got, admitted("c", strconv.Itoa)); !slices.Equal(got, []int{2, 6, 8, 0, 1}) {
		t.Errorf("%v forms come in", got)
	}
}
