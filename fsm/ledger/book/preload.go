package book

import (
	"cmp"

	"coffer/fsm/ledger"
	"coffer/store"
)

const (
	// minPreloadedDrafts is the smallest batch for which preloading is worth another goroutine.
	minPreloadedDrafts = 16
	// preloadedPostings is how many postings of each draft have their rows preloaded.
	preloadedPostings = 4
)

// startPreloading has other goroutines read the rows of a batch's next drafts, while the batch books the earlier ones. That
// affects only speed, never a result. It returns nil if the batch is small, or if its accounts are likely to be cached.
func (c *postingContext) startPreloading(drafts []Draft) *store.Preloading {
	if len(drafts) < minPreloadedDrafts || !ledger.AccountsAreCold(c.ctx) {
		return nil
	}
	name := c.ledger
	today := drafts[0].Offset.today(c.ctx)
	return store.StartPreloading(c.ctx, len(drafts), func(p *store.Preloader, from, to int) {
		preloadDrafts(p, name, today, drafts[from:to])
	})
}

func preloadDrafts(p *store.Preloader, ledgerName string, today ledger.Day, drafts []Draft) {
	lines := make([]ledger.Upcoming, 0, 2*len(drafts))
	texts := make([]store.Pair[store.Text, nameKey], 0, len(drafts))
	for i := range drafts {
		d := &drafts[i]
		day := cmp.Or(d.Day, today)
		for _, posting := range d.Postings[:min(len(d.Postings), preloadedPostings)] {
			lines = append(lines, ledger.Upcoming{Account: posting.Debit, Day: day}, ledger.Upcoming{Account: posting.Credit, Day: day})
		}
		if d.Reference.Text != "" {
			texts = append(texts, referenceKey(ledgerName, d.Reference.Text, false))
		}
	}
	references.Preload(p, texts)
	ledger.Preload(p, ledgerName, lines)
}
