//go:build measure

package bench

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestTheWalkOpensThePagesOfAllConsoles(t *testing.T) {
	var costs []pageCost
	walked := pages
	walked.measure = func(ctx context.Context, b *bank) (_ []figure, err error) {
		costs, err = b.measurePages(ctx)
		return nil, err
	}
	o := small(t)
	if _, err := o.measure(t.Context(), walked, o.Program); err != nil {
		t.Fatal(err)
	}
	reached := map[string]bool{}
	for _, c := range costs {
		reached[pageOf(c.address)] = true
		if c.broken {
			t.Errorf("%s is not answered with 200", c.address)
		}
	}
	for _, page := range strings.Fields(`
		/search /waiting /waiting/* /record /transactions /ledger/* /customers /customers/* /books /books/safeguarding /books/periods
		/ledgers/treasury/several-payouts /ledgers/bench /ledgers/bench/accounts/bank /apps/*/cards/* /cluster /virtuoz/contracts/* /virtuoz/users/* /mypayverse/transactions`) {
		if !reached["/console"+page] {
			t.Errorf("the walk does not reach /console%s", page)
		}
	}
	for _, query := range []string{"below=", "status=reversed", "q=Anna"} {
		if !slices.ContainsFunc(costs, func(c pageCost) bool { return strings.Contains(c.address, query) }) {
			t.Errorf("no address has %s", query)
		}
	}
}

// walkThrough walks a site whose pages are given by address. Any other address is not found.
func walkThrough(t *testing.T, site map[string]string) []pageCost {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		page, found := site[r.URL.RequestURI()]
		if !found {
			http.NotFound(w, r)
			return
		}
		_, _ = fmt.Fprint(w, "<!doctype html>", page)
	}))
	defer server.Close()
	costs, err := newWalk(&screen{address: server.URL}, os.Getpid()).run(t.Context(), []string{"/console"})
	if err != nil {
		t.Fatal(err)
	}
	return costs
}

func TestTheWalkTriesFiltersAndSomeLaterPages(t *testing.T) {
	costs := walkThrough(t, map[string]string{
		"/console": `<a href="/console?after=1#top">Older</a> <a href="/console/all.csv">Export</a>
			<form method="post" action="/console/act"><input type="text" name="note"></form>
			<form action="/console"><input type="text" name="q"><select name="state"><option value="open" selected><option value="closed"></select></form>`,
		"/console?after=1":           `<a href="/console?after=2">Older</a>`,
		"/console?after=2":           `<a href="/console?after=3">Older</a>`,
		"/console?q=&state=closed":   "",
		"/console?q=Anna&state=open": "",
		"/console/act?note=Anna":     "",
	})
	want := []string{"/console", "/console?after=1", "/console?q=Anna&state=open", "/console?q=&state=closed", "/console?after=2"}
	var got []string
	for _, c := range costs {
		got = append(got, c.address)
	}
	if !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestTheWalkNamesABrokenLinkAndGoesOn(t *testing.T) {
	costs := walkThrough(t, map[string]string{"/console": `<a href="/console/gone">Gone</a> <a href="/console/here">Here</a>`, "/console/here": ""})
	if broken := brokenLinks(costs); len(costs) != 3 || broken.value != 1 || broken.note != "/console/gone" {
		t.Errorf("%d addresses, of which %v are broken: %s", len(costs), broken.value, broken.note)
	}
}

func TestEachPageCountsWithItsSlowestAddress(t *testing.T) {
	figures := pageFigures([]pageCost{
		{address: "/console/ledger/1", usual: time.Millisecond},
		{address: "/console", usual: pageTarget},
		{address: "/console/ledger/2", first: time.Second, usual: 150 * time.Millisecond, size: 2048},
	})
	var got []string
	for _, f := range figures {
		got = append(got, strings.Join(strings.Fields(f.line("P30")), " "))
	}
	want := []string{
		"P30 processor time of the slowest page 150 ms <= 100 ms missed 1 of 2 pages miss the target; 3 addresses",
		"P30 broken links 0.00",
		"P30 /console/ledger/* 150 ms <= 100 ms missed at first 1000 ms, 2 KiB: /console/ledger/2",
		"P30 /console 100 ms <= 100 ms reached at first 0 ms, 0 KiB: /console",
	}
	if !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
}
