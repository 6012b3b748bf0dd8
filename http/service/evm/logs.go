package evm

import (
	"cmp"
	"context"
	"math/big"
	"slices"

	"coffer/fsm/custody"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/http/service/evm/eth"
)

var transferTopic = eth.HexToHash("0xddf252ad1be2c89b69c2b068fc378daa952ba7f163c4a11628f55a4df523b3ef")

// logEntry is an event of any contract.
type logEntry struct {
	Address                    eth.Address
	Topics                     []eth.Hash
	Data                       eth.Bytes
	TransactionHash, BlockHash eth.Hash
	BlockNumber, LogIndex      eth.Uint64
	Removed                    bool
}

// receipt is what a transaction has done.
type receipt struct {
	TransactionHash, BlockHash eth.Hash
	BlockNumber, GasUsed       eth.Uint64
	Status                     *eth.Uint64
	EffectiveGasPrice          eth.Big
	L1Fee                      eth.Big // of a rollup, beyond gas
	Logs                       []logEntry
}

// transfers picks the Transfer logs of a token, in the order of the chain. One that a node
// repeats counts once.
func transfers(token string, entries []logEntry) (logs []hotwallet.Log) {
	order := func(a, b logEntry) int {
		return cmp.Or(cmp.Compare(a.BlockNumber, b.BlockNumber), cmp.Compare(a.LogIndex, b.LogIndex), a.TransactionHash.Cmp(b.TransactionHash))
	}
	entries = ofToken(token, entries)
	slices.SortFunc(entries, order)
	places := map[eth.Hash]uint64{}
	for _, e := range slices.CompactFunc(entries, func(a, b logEntry) bool { return order(a, b) == 0 }) {
		if len(e.Topics) == 3 && e.Topics[0] == transferTopic && len(e.Data) == wordBytes {
			logs = append(logs, hotwallet.Log{
				Hash: e.TransactionHash.Hex(), Place: places[e.TransactionHash], Block: uint64(e.BlockNumber),
				From: lower(eth.BytesToAddress(e.Topics[1][:])), To: lower(eth.BytesToAddress(e.Topics[2][:])),
				Amount: custody.NativeOf(new(big.Int).SetBytes(e.Data)),
			})
		}
		places[e.TransactionHash]++
	}
	return logs
}

// logs asks for all events of a token in some blocks. It names no wallet, so their number costs nothing.
func (c client) logs(ctx context.Context, token string, first, last uint64) ([]logEntry, error) {
	return c.logsWhere(ctx, token, map[string]any{"fromBlock": eth.Uint64(first), "toBlock": eth.Uint64(last)})
}

// logsWhere returns the events of a token that a filter selects, and those of the round's other tokens.
func (c client) logsWhere(ctx context.Context, token string, filter map[string]any) ([]logEntry, error) {
	filter["address"] = c.place.contracts(token)
	return ask[[]logEntry](ctx, c, "eth_getLogs", filter)
}

func (c client) receipts(ctx context.Context, block uint64) ([]receipt, error) {
	return ask[[]receipt](ctx, c, "eth_getBlockReceipts", eth.Uint64(block))
}

// logsOfReceipts is logs for a node that refuses them. It fails only if it has read no block, so a
// node that limits its callers' rate is still read.
func (c client) logsOfReceipts(ctx context.Context, token string, first, last uint64) (logs []logEntry, reached uint64, err error) {
	defer c.place.inAnyOrder()()
	blocks, err := inWaves(int(last-first+1), func(i int) (own []logEntry, err error) {
		receipts, err := c.receipts(ctx, first+uint64(i))
		for _, r := range receipts {
			own = append(own, ofToken(token, r.Logs)...)
		}
		return own, err
	})
	if len(blocks) == 0 {
		return nil, 0, err
	}
	return slices.Concat(blocks...), first + uint64(len(blocks)) - 1, nil
}

func ofToken(token string, entries []logEntry) []logEntry {
	return slices.DeleteFunc(slices.Clone(entries), func(e logEntry) bool { return e.Removed || lower(e.Address) != token })
}

// blocksOf lists the blocks in which a node says that it has found some transfers.
func blocksOf(logs []hotwallet.Log, entries []logEntry) (blocks []hotwallet.Block) {
	wanted := map[uint64]bool{}
	for _, l := range logs {
		wanted[l.Block] = true
	}
	for _, e := range entries {
		if wanted[uint64(e.BlockNumber)] && !e.Removed {
			blocks = append(blocks, hotwallet.Block{Number: uint64(e.BlockNumber), Hash: e.BlockHash.Hex()})
		}
	}
	return slices.Compact(blocks)
}

func logsOf(hash string, logs []hotwallet.Log) []hotwallet.Log {
	return slices.DeleteFunc(slices.Clone(logs), func(l hotwallet.Log) bool { return l.Hash != hash })
}
