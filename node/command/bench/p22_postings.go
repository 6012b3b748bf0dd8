//go:build measure

package bench

import (
	"context"
	"fmt"
	"math/rand/v2"
)

// postings is P22: transactions of one posting through the ledger API, among as many accounts
// as there are wallets, each with key, idempotency key and limit, and P1 on the same node
// before them. Targets: 1.3 times the rate of P1, and no less than their own rate when all
// credit one account. The same clients then send batches of 50.
var postings = benchmark{id: "P22", verb: "ledger", measure: func(ctx context.Context, b *bank) ([]figure, error) {
	const rows = 50
	l, customers, err := b.fundedBooks(ctx, "")
	if err != nil {
		return nil, err
	}
	spread := func() transaction { return between(customers) }
	hot := func() transaction {
		return transaction{debit: customers[rand.IntN(len(customers))], credit: "fees", amount: anyAmount()}
	}
	batched := phase{b.Clients, b.Duration, func() stream { return l.batches(rows, spread) }, rows, b.nodes[:1]}
	var m [4]measured
	for i, p := range []phase{b.singles(), l.single(spread), l.single(hot), batched} {
		if m[i], err = b.transfer(ctx, p); err != nil {
			return nil, err
		}
	}
	figures := append(m[0].rate("single transfers, durable", 0), m[1].rate("single postings, durable", 0)...)
	figures = append(figures, figure{what: "  times the rate of transfers", value: m[1].perSecond / m[0].perSecond, unit: "x", atLeast: 1.3})
	figures = append(figures, m[2].rate("single postings to one hot account", 0)...)
	figures = append(figures, figure{what: "  times the rate without a hot account", value: m[2].perSecond / m[1].perSecond, unit: "x", atLeast: 1})
	figures = append(figures, m[3].rate(fmt.Sprintf("postings in %d batches of %d", b.Clients, rows), 0)...)
	return append(figures, figure{what: "  times the rate of single postings", value: m[3].perSecond / m[1].perSecond, unit: "x"}), nil
}}
