package book

import (
	"cmp"

	"coffer/fsm/ledger"
	"coffer/store"
)

// A batch on a large ledger reads the rows of its next preloadedDrafts drafts side by side, but of
// each draft only those of its first preloadedPostings postings.
const (
	preloadedDrafts   = 256
	preloadedPostings = 4
)

// preload readies the rows that the first of some drafts will read. It changes no result.
func (c *clerk) preload(drafts []Draft) {
	if !ledger.AccountsAreCold(c.ctx) {
		return
	}
	drafts = drafts[:min(len(drafts), preloadedDrafts)]
	lines := make([]ledger.Upcoming, 0, 2*len(drafts))
	texts := make([]store.Pair[store.Text, nameKey], 0, len(drafts))
	for i := range drafts {
		d := &drafts[i]
		day := cmp.Or(d.Day, d.Offset.today(c.ctx))
		for _, p := range d.Postings[:min(len(d.Postings), preloadedPostings)] {
			lines = append(lines, ledger.Upcoming{Account: p.Debit, Day: day}, ledger.Upcoming{Account: p.Credit, Day: day})
		}
		if d.Reference.Text != "" {
			texts = append(texts, referenceKey(c.ledger, d.Reference.Text, false))
		}
	}
	references.Preload(c.ctx, texts)
	ledger.Preload(c.ctx, c.ledger, lines)
}
