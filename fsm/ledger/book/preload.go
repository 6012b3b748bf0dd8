package book

import (
	"cmp"

	"coffer/fsm/ledger"
	"coffer/store"
)

// On a large ledger, a batch reads the rows for its next preloadedDrafts drafts in parallel. It does so only for the
// first preloadedPostings postings of each draft.
const (
	preloadedDrafts   = 256
	preloadedPostings = 4
)

// preload reads ahead the rows that the first preloadedDrafts drafts will need. It affects only speed, never a result.
func (c *postingContext) preload(drafts []Draft) {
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
