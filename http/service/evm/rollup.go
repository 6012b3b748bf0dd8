package evm

import (
	"context"
	"math/big"
	"slices"
)

// A rollup of the OP Stack charges for the bytes that it writes to Ethereum, beyond gas. A contract
// at a fixed address states that fee. Other chains have no code there, and answer nothing.
const (
	feeOracle    = "0x420000000000000000000000000000000000000f"
	getL1FeeCall = "\x49\x94\x8e\x0e"
)

// sampleWords is the length of an unsigned transfer, rounded up.
const sampleWords = 4

// askMarket returns the fees for a new transaction.
func (p *pass) askMarket(ctx context.Context) (market, error) {
	m, err := p.node.market(ctx, p.head, p.maxPrice)
	if err != nil || p.noOracle {
		return m, err
	}
	data := slices.Concat([]byte(getL1FeeCall), word([]byte{wordBytes}), word([]byte{sampleWords * wordBytes}))
	for range sampleWords {
		data = append(data, keccak(data)...) // no compression makes these bytes cheaper
	}
	fee, err := p.node.view(ctx, feeOracle, string(data), uint64(p.head.Number))
	if err != nil && !reverts(err) {
		return m, err
	}
	p.noOracle = len(fee) != wordBytes
	if !p.noOracle {
		// Like the other fees, it lasts until the price has doubled.
		m.dataFee = times(new(big.Int).SetBytes(fee), 2)
	}
	return m, nil
}
