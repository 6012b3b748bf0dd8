//go:build measure

package bench

import (
	"context"
	"strconv"
)

// P25 to P28 are for --against: what one kind of payment costs, on one node and at the leader of three.
// A release without the ledger API makes AEVION's transfers in the place of postings, so P26 and P28
// compare today's postings with its transfers.
var (
	transferCosts        = benchmark{id: "P25", measure: costsOfTransfers}
	postingCosts         = benchmark{id: "P26", measure: costsOfPostings}
	clusterTransferCosts = benchmark{id: "P27", cluster: true, measure: costsOfTransfers}
	clusterPostingCosts  = benchmark{id: "P28", cluster: true, measure: costsOfPostings}
)

// smallBatch is the rows of each batch of 64 clients.
const smallBatch = 50

func costsOfTransfers(ctx context.Context, b *bank) ([]figure, error) {
	return b.costs(ctx, "transfers", b.singleTransfers, nil)
}

func costsOfPostings(ctx context.Context, b *bank) ([]figure, error) {
	if lacks(ctx, b.program, postings.verb) {
		return b.costs(ctx, "postings", b.singleTransfers, b.batchesOf(smallBatch))
	}
	l, customers, err := b.fundedBooks(ctx, "")
	if err != nil {
		return nil, err
	}
	spread := func() transaction { return between(customers) }
	return b.costs(ctx, "postings", l.single(spread).stream, func() stream { return l.batches(smallBatch, spread) })
}

// costs measures single payments of all clients and of one, and batches unless there are none.
func (b *bank) costs(ctx context.Context, what string, single, batch func() stream) ([]figure, error) {
	leader, err := b.leader(ctx)
	if err != nil {
		return nil, err
	}
	at, before := []*node{leader}, leader.stateBytes(ctx, b.Duration)
	all, err := b.transfer(ctx, phase{b.Clients, b.Duration, single, 1, at})
	if err != nil {
		return nil, err
	}
	grown := float64(leader.stateBytes(ctx, b.Duration)-before) / float64(all.acknowledged)
	one, err := b.transfer(ctx, phase{1, b.Duration / 2, single, 1, at})
	figures := append(all.rate("single "+what, 0),
		figure{what: "  growth of state.db for each", value: grown, unit: "B"},
		figure{what: "  one client, p50", value: millis(percentile(one.latencies, 50)), unit: "ms"})
	if err != nil || batch == nil {
		return figures, err
	}
	batched, err := b.transfer(ctx, phase{b.Clients, b.Duration, batch, smallBatch, at})
	return append(figures, batched.rate(what+" in batches of "+strconv.Itoa(smallBatch), 0)...), err
}
