package evm

import (
	"context"
	"math/big"
)

// fees are what a transaction offers for a unit of gas, in wei.
type fees struct {
	price *big.Int // at most
	tip   *big.Int // of it for whoever makes the block; nil on chains without a base fee
}

// market is the fees for a new transaction. They are never above the cap.
type market struct {
	fees
	tooHigh bool     // the chain asks for more
	dataFee *big.Int // see transaction
}

func (c client) market(ctx context.Context, head header, limit *big.Int) (market, error) {
	suggested, err := c.amount(ctx, "eth_gasPrice")
	return offer(suggested, head.BaseFeePerGas.ToInt(), limit), err
}

// offer makes fees of the price that a node suggests. They last until the base fee has doubled.
func offer(suggested, base, limit *big.Int) market {
	if base == nil {
		return market{fees: fees{price: smaller(suggested, limit)}, tooHigh: suggested.Cmp(limit) > 0}
	}
	suggested = larger(suggested, base)
	price := smaller(new(big.Int).Add(suggested, base), limit)
	tip := larger(new(big.Int).Sub(suggested, base), big.NewInt(1))
	return market{fees: fees{price, smaller(tip, price)}, tooHigh: suggested.Cmp(limit) > 0}
}

// raised are the fees of a variant: all up by 12.5 %, or to those of the market if that is more.
func (f fees) raised(market market) fees {
	if market.tooHigh {
		market.fees = f // a leap to the cap would buy nothing
	}
	next := fees{price: larger(plusAnEighth(f.price), market.price)}
	if f.tip != nil {
		next.tip = plusAnEighth(f.tip)
	}
	if f.tip != nil && market.tip != nil {
		next.tip = larger(next.tip, market.tip)
	}
	return next
}

func plusAnEighth(n *big.Int) *big.Int {
	eighth := new(big.Int).Rsh(new(big.Int).Add(n, big.NewInt(7)), 3)
	return eighth.Add(n, larger(eighth, big.NewInt(1)))
}

func times(n *big.Int, factor uint64) *big.Int {
	return new(big.Int).Mul(n, new(big.Int).SetUint64(factor))
}

func larger(a, b *big.Int) *big.Int {
	if a.Cmp(b) < 0 {
		return b
	}
	return a
}

func smaller(a, b *big.Int) *big.Int {
	if a.Cmp(b) > 0 {
		return b
	}
	return a
}
