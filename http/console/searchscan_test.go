package console

import (
	"iter"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/store"
)

func TestAScanOfSeveralTenantsReadsEachRowOnce(t *testing.T) {
	tenants, sizes := []string{"a.b", "empty", "c", "d"}, map[string]int{"a.b": MaxExamined + 1, "c": MaxExamined - 1, "d": 3}
	rows := Across(tenants, func(tenant, after string) iter.Seq2[string, string] {
		return func(yield func(string, string) bool) {
			last, _ := strconv.Atoi(after)
			for n := last + 1; n <= sizes[tenant]; n++ {
				if !yield(strconv.Itoa(n), tenant+strconv.Itoa(n)) {
					return
				}
			}
		}
	})
	var perPage []int
	seen := map[string]bool{}
	for places := (url.Values{}); perPage == nil || len(places) > 0; {
		s := &Search{
			Visit: &Visit{Request: httptest.NewRequest(http.MethodGet, "/?"+places.Encode(), nil)},
			found: &findings{resumed: len(places) > 0, places: url.Values{}},
		}
		examined := 0
		Scan(s, "rows", rows, func(row string) { seen[row], examined = true, examined+1 })
		places, perPage = s.found.places, append(perPage, examined)
	}
	if !slices.Equal(perPage, []int{MaxExamined, MaxExamined, 3}) || len(seen) != 2*MaxExamined+3 {
		t.Errorf("the pages read %v rows, of which %d differ", perPage, len(seen))
	}
}

func TestAnAmountIsFoundBeforeOldHistoryIsIndexed(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 1})
	b.Register("ann@example.org")
	b.Open("KZT", "", 12_50)
	b.Read(func(view *store.View) {
		entry := ledger.FactAt(view, ledger.Size(view)-1)
		s := &Search{Query: readQuery("12,50 " + entry.Day(view).String()), found: &findings{places: url.Values{}}, Visit: &Visit{
			Request: httptest.NewRequest(http.MethodGet, "/", nil), View: view, roles: []string{identity.Auditor}, zone: time.UTC,
			console: &Console{Options: Options{Parts: []Part{{Platform: identity.AEVION}}}, tenant: identity.AEVION, office: mainOffice},
		}}
		if s.run(); len(s.found.hits) != 1 || !strings.HasPrefix(s.found.hits[0].What, "Deposit of 12.50") {
			t.Errorf("the hits are %+v", s.found.hits)
		}
	})
}
