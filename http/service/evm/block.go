package evm

import (
	"cmp"
	"context"
	"encoding/binary"
	"slices"
	"time"

	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/http/service/evm/eth"
)

// header is what all EVM chains say of a block. Its hash is the node's word: they compute it differently.
type header struct {
	Number, Timestamp eth.Uint64
	Hash              eth.Hash
	BaseFeePerGas     *eth.Big
	LogsBloom         eth.Bytes
}

// body is a block with its transactions.
type body struct {
	header
	Transactions []included
}

// included is a transaction in a block.
type included struct {
	Hash  eth.Hash
	From  eth.Address
	Nonce eth.Uint64
	Input string
}

const bloomBytes = 256

// errMoved ends a pass whose answers are not of one branch. The next one reads again.
var errMoved = &nodeError{method: "blocks", reason: "the answers do not fit each other"}

func (h header) block() hotwallet.Block {
	return hotwallet.Block{Number: uint64(h.Number), Hash: h.Hash.Hex()}
}

// excludes tells that the block certainly has no log of a contract.
func (h header) excludes(contract string) bool {
	hash := keccak(eth.FromHex(contract))
	for i := 0; i < 3 && len(h.LogsBloom) == bloomBytes; i++ {
		bit := binary.BigEndian.Uint16(hash[2*i:]) % (8 * bloomBytes)
		if h.LogsBloom[bloomBytes-1-bit/8]&(1<<(bit%8)) == 0 {
			return true
		}
	}
	return false
}

func (c client) head(ctx context.Context) (header, error) {
	return ask[header](ctx, c, "eth_getBlockByNumber", "latest", false)
}

func (c client) header(ctx context.Context, number uint64) (header, error) {
	h, err := ask[header](ctx, c, "eth_getBlockByNumber", eth.Uint64(number), false)
	if err == nil && uint64(h.Number) != number {
		return h, errMoved
	}
	return h, err
}

// has tells whether a block is on the node's present branch.
func (c client) has(ctx context.Context, b hotwallet.Block) (bool, error) {
	h, err := c.header(ctx, b.Number)
	return h.block() == b, err
}

// confirm fails unless all blocks are on the node's present branch.
func (c client) confirm(ctx context.Context, blocks ...hotwallet.Block) error {
	defer c.place.inAnyOrder()()
	there, err := inWaves(len(blocks), func(i int) (bool, error) { return c.has(ctx, blocks[i]) })
	if slices.Contains(there, false) {
		return errMoved
	}
	return err
}

// before goes back from a block in growing steps, to one that is older than a time. It stops
// at the oldest that the node has.
func (c client) before(ctx context.Context, h header, limit time.Time) (header, error) {
	for step := uint64(1); h.Number > 0 && int64(h.Timestamp) >= limit.Unix(); step *= 2 {
		older, err := c.header(ctx, below(uint64(h.Number), step))
		if refusal(err, "null", "pruned") {
			break
		}
		if err != nil {
			return h, err
		}
		h = older
	}
	return h, nil
}

// distinct lists blocks once each, the oldest first.
func distinct(blocks []hotwallet.Block, more ...hotwallet.Block) []hotwallet.Block {
	all := slices.Concat(blocks, more)
	slices.SortFunc(all, func(a, b hotwallet.Block) int { return cmp.Compare(a.Number, b.Number) })
	return slices.Compact(all)
}

// below subtracts, down to the first block.
func below(number, depth uint64) uint64 { return number - min(number, depth) }
