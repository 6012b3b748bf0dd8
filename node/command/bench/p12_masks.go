//go:build measure

package bench

import (
	"context"
	"math/rand/v2"
	"strconv"
)

// masks is P12: charges of masks by merchants who know their numbers, each judged, paid
// and on the chain before the answer, and P1 on the same node before it. Target: at most
// 1.3 times the processor time of a transfer.
var masks = benchmark{id: "P12", measure: func(ctx context.Context, b *bank) ([]figure, error) {
	moved, err := b.transfer(ctx, b.singles())
	if err != nil {
		return nil, err
	}
	p, err := cardCharges(ctx, b)
	if err != nil {
		return nil, err
	}
	charged, err := b.transfer(ctx, p)
	return append(charged.rate("mask charges, durable", 0),
		figure{what: "  of the processor time of a transfer", value: charged.server / moved.server, unit: "x", atMost: 1.3}), err
}}

// issue makes a mask for each wallet, and returns their numbers in the same order.
func (b *bank) issue(ctx context.Context) (numbers []string, err error) {
	c, err := dial(ctx, b.nodes[0].address)
	if err != nil {
		return nil, err
	}
	defer c.close()
	for i, wallet := range b.wallets {
		var issued struct{ VirtualPan string }
		mask := map[string]any{"label": strconv.Itoa(i), "kind": "recurring", "currency": "KZT", "spendLimitCents": deposited, "walletId": wallet}
		if err := c.call("POST", "/api/qmaskcard/masks", b.tokens[i%owners], mask, &issued); err != nil {
			return nil, err
		}
		numbers = append(numbers, issued.VirtualPan)
	}
	return numbers, nil
}

// charges are of any mask, by an owner of other wallets.
func (b *bank) charges(numbers []string) stream {
	var request, body []byte
	return func() ([]byte, string) {
		mask := rand.IntN(len(numbers))
		body = append(append(body[:0], `{"virtualPan":"`...), numbers[mask]...)
		body = strconv.AppendInt(append(body, `","merchantName":"Corner Shop","merchantCategory":"food","geoCountry":"KZ","amountCents":`...), int64(100+rand.IntN(900)), 10)
		request = appendRequest(request[:0], "POST", "/api/qmaskcard/charges", b.tokens[(mask+1+rand.IntN(owners-1))%owners], append(body, '}'))
		return request, `"status":"authorized"`
	}
}
