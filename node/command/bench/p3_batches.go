package bench

import "context"

// batches is P3: batches of 8,190 transfers from four clients on one node for
// 60 s, with a state that grows on disk. Target: 50,000 transfers a second.
var batches = benchmark{id: "P3", measure: func(ctx context.Context, b *bank) ([]figure, error) {
	m, err := b.transfer(ctx, b.batched())
	return m.rate("transfers in batches", 50_000), err
}}
