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

// Preload reads ahead, in parallel, the rows that booking these lines will need. It affects only speed, never a result.
func Preload(ctx *fsm.Context, tenant string, lines []Upcoming) {
	names := make([]textPair, len(lines))
	for i, line := range lines {
		names[i] = pairOf(tenant, line.Account)
	}
	chart.Preload(ctx, names)

	ids := make([]store.ID, len(lines))
	for i, line := range lines {
		ids[i], _ = OwnID(ctx, tenant, line.Account)
	}
	accounts.Preload(ctx, ids)

	blocks := make([]numberOf, 0, len(lines))
	for i, line := range lines {
		if a, _ := accounts.Get(ctx, ids[i]); a.Newest.endsBefore(line.Day) {
			blocks = append(blocks, a.newestBlock())
		}
	}
	dayBlocks.Preload(ctx, blocks)
}
