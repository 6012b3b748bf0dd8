package bench

import "context"

// transfers is P1: single transfers on one node from 64 keep-alive clients, each
// with token, idempotency key, fee, chain entry and both scores, durable before the
// answer. Target: 5,000/s.
var transfers = benchmark{id: "P1", measure: func(ctx context.Context, b *bank) ([]figure, error) {
	m, err := b.transfer(ctx, b.singles())
	return m.rate("single transfers, durable", 5_000), err
}}
