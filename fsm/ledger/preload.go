package ledger

import (
	"coffer/fsm"
	"coffer/store"
)

// Upcoming is a line that a command is about to book to a named account.
type Upcoming struct {
	Account string
	Day     Day
}

// AccountsAreCold reports whether so many accounts were missing from the cache lately that Preload is worth its cost. As
// with store.Table.IsCold, the result differs between nodes, so a command must use it for no other decision.
func AccountsAreCold(ctx *fsm.Context) bool { return accounts.IsCold(ctx) }

// Preload reads ahead the rows that booking these lines will need. It affects only speed, never a result.
func Preload(p *store.Preloader, tenant string, lines []Upcoming) {
	names := make([]textPair, len(lines))
	for i, line := range lines {
		names[i] = pairOf(tenant, line.Account)
	}
	ids := make([]store.ID, len(lines))
	for i, title := range chart.Preload(p, names) {
		ids[i] = title.Account
	}
	blocks := make([]numberOf, 0, len(lines))
	for i, a := range accounts.Preload(p, ids) {
		if a.Newest.endsBefore(lines[i].Day) {
			blocks = append(blocks, a.newestBlock())
		}
	}
	dayBlocks.Preload(p, blocks)
}
