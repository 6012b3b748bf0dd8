package bench

import "context"

// clusterBatches is P4: the load of P3 on three nodes of this machine, with the
// clients at the leader, then spread over the nodes. Target: 20,000 transfers a second.
var clusterBatches = benchmark{id: "P4", cluster: true, measure: func(ctx context.Context, b *bank) ([]figure, error) {
	return b.placed(ctx, "transfers in batches", b.batched(), 20_000)
}}
