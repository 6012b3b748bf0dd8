package consoletest

import (
	"net/http"
	"slices"
	"strings"
	"time"

	"coffer/http/service/page/pagetest"
)

// Matters lists the addresses of the matters on a page of the queue, from the top.
func Matters(p *pagetest.Page) []string {
	links := slices.DeleteFunc(p.Links(), func(link string) bool { return !strings.Contains(link, "/waiting/") })
	return slices.Compact(links)
}

// KeepsOrder calls add three times, and each call must make one more matter of a kind wait. The
// test fails unless the queue lists these in that order, and opens the page of each.
func KeepsOrder(b *pagetest.Bank, reader *pagetest.Client, kind string, add func(i int)) {
	b.T.Helper()
	path := WaitingPath + "?kind=" + kind
	before := Matters(reader.Get(path))
	var want []string
	for i := range 3 {
		time.Sleep(time.Millisecond) // Matters of one instant have no order.
		add(i)
		listed := slices.DeleteFunc(Matters(reader.Get(path)), func(link string) bool { return slices.Contains(before, link) })
		if len(listed) != i+1 || !slices.Equal(listed[:i], want) {
			b.T.Fatalf("%s: one more behind %q makes the queue %q", kind, want, listed)
		}
		want = listed
	}
	for _, link := range want {
		if page := reader.Get(link); page.Status != http.StatusOK {
			b.T.Errorf("%s: %s answers %d", kind, link, page.Status)
		}
	}
}
