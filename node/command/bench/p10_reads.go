package bench

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
)

// reads is P10: reads of a balance and of a transaction by their owners, at the
// default read level, from 64 clients. Target: 10,000/s each.
var reads = benchmark{id: "P10", measure: func(ctx context.Context, b *bank) ([]figure, error) {
	transactions, err := b.transactions(ctx, 2_000)
	if err != nil {
		return nil, err
	}
	var figures []figure
	for _, of := range []struct {
		what, path string
		ids        []string
	}{
		{"reads of a balance", "/api/qpaynet/wallets/", b.wallets},
		{"reads of a transaction", "/api/qpaynet/transactions/", transactions},
	} {
		p := b.singles()
		p.stream = func() stream {
			var request []byte
			return func() ([]byte, string) {
				i := rand.IntN(len(of.ids))
				request = appendRequest(request[:0], "GET", of.path+of.ids[i], b.tokens[i%len(b.tokens)], nil)
				return request, of.ids[i]
			}
		}
		m, err := b.load(ctx, p)
		if err != nil {
			return nil, err
		}
		figures = append(figures, m.rate(of.what, 10_000)...)
	}
	return figures, nil
}}

// transactions makes transfers; the one at place i was made by owner i modulo owners.
func (b *bank) transactions(ctx context.Context, count int) (ids []string, err error) {
	c, err := dial(ctx, b.nodes[0].address)
	if err != nil {
		return nil, err
	}
	defer c.close()
	for i := range count {
		var made struct{ TransactionID string }
		transfer := json.RawMessage(b.appendTransfer(nil, i%len(b.tokens)))
		if err := c.call("POST", "/api/qpaynet/transfer", b.tokens[i%len(b.tokens)], transfer, &made); err != nil {
			return nil, fmt.Errorf("make a transaction to read: %w", err)
		}
		ids = append(ids, made.TransactionID)
	}
	return ids, nil
}
