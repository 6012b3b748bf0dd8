package pagetest

import (
	"strings"
	"time"
)

// After opens a page again for as long as it says that work is under way, as a browser does with a
// page that refreshes itself. A form waits only briefly for such work, so a busy machine may show that page first.
func (p *Page) After(underWay string) *Page {
	p.client.bank.T.Helper()
	deadline := time.Now().Add(2 * time.Minute)
	for strings.Contains(p.Text, underWay) {
		if time.Now().After(deadline) {
			p.client.bank.T.Fatalf("%s still says %q", p.Path, underWay)
		}
		time.Sleep(10 * time.Millisecond)
		p = p.client.Get(p.Path)
	}
	return p
}
