package evm

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math"
	"math/big"
	"slices"
	"strings"
	"unicode"

	"coffer/fsm/custody"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/http/service/evm/eth"
)

// The functions of an ERC-20 token.
const (
	transferCall  = "\xa9\x05\x9c\xbb"
	balanceOfCall = "\x70\xa0\x82\x31"
	decimalsCall  = "\x31\x3c\xe5\x67"
	symbolCall    = "\x95\xd8\x9b\x41"
)

const (
	wordBytes = 32
	maxGas    = 10_000_000 // no honest transfer needs more
)

var (
	errNoToken = &nodeError{method: "eth_call", reason: "tokenAddress does not answer as a token"}
	errReverts = errors.New("the transfer would revert")
)

func word(value []byte) []byte { return eth.LeftPadBytes(value, wordBytes) }

func transferData(to string, amount custody.Native) []byte {
	return slices.Concat([]byte(transferCall), word(eth.FromHex(to)), word(amount.Big().Bytes()))
}

// reverts tells that the contract has refused a call, and not the node.
func reverts(err error) bool {
	return refusal(err, "revert", "invalid opcode", "invalidfeopcode", "invalid jump", "out of gas", "vm execution error")
}

func (c client) view(ctx context.Context, token, data string, block uint64) (eth.Bytes, error) {
	return ask[eth.Bytes](ctx, c, "eth_call", map[string]any{"to": token, "data": eth.Bytes(data)}, eth.Uint64(block))
}

// describe adds what the token says of itself. It needs no symbol.
func (c client) describe(ctx context.Context, chain hotwallet.Chain, token string, block uint64) (hotwallet.Chain, error) {
	decimals, err := c.view(ctx, token, decimalsCall, block)
	if err != nil {
		return chain, err
	}
	if len(decimals) != wordBytes || new(big.Int).SetBytes(decimals).Cmp(big.NewInt(math.MaxUint8)) > 0 {
		return chain, errNoToken
	}
	symbol, err := c.view(ctx, token, symbolCall, block)
	if err != nil && !reverts(err) {
		return chain, err
	}
	chain.TokenKnown, chain.Decimals, chain.Symbol = true, decimals[wordBytes-1], parseSymbol(symbol)
	return chain, nil
}

// parseSymbol reads the first word of a string, or the one word that early tokens answer.
func parseSymbol(answer []byte) string {
	if len(answer) >= 2*wordBytes {
		answer = answer[2*wordBytes:] // behind offset and length
	}
	text := bytes.ToValidUTF8(answer[:min(len(answer), wordBytes)], nil)
	return strings.Join(strings.FieldsFunc(string(text), func(r rune) bool { return !unicode.IsPrint(r) }), "")
}

// account is a wallet at a block. A token that does not exist there has no balances.
func (c client) account(ctx context.Context, token, address string, block uint64) (a hotwallet.Account, err error) {
	if a.Nonce, err = c.nonce(ctx, address, block); err != nil {
		return a, err
	}
	coins, err := c.coins(ctx, address, block)
	if err != nil {
		return a, err
	}
	if a.Address, a.Coins = address, custody.NativeOf(coins); token == "" {
		return a, nil
	}
	tokens, err := c.view(ctx, token, balanceOfCall+string(word(eth.FromHex(address))), block)
	a.Tokens = custody.NativeOf(new(big.Int).SetBytes(tokens[:min(len(tokens), wordBytes)]))
	return a, err
}

// try runs a transaction at a block without its fee, and returns a gas limit for it.
// A token may answer true or, like Tether, nothing.
func (c client) try(ctx context.Context, from string, t transaction, block uint64) (gas uint64, err error) {
	call := map[string]any{"from": from, "to": t.to, "data": eth.Bytes(t.data)}
	if t.value != nil && t.value.Sign() > 0 {
		call["value"] = fmt.Sprintf("%#x", t.value)
	}
	answer, err := ask[eth.Bytes](ctx, c, "eth_call", call, eth.Uint64(block))
	if err == nil {
		gas, err = c.count(ctx, "eth_estimateGas", call, eth.Uint64(block))
	}
	if refusal(err, "too many arguments") { // older nodes estimate at their head only
		gas, err = c.count(ctx, "eth_estimateGas", call)
	}
	if reverts(err) || gas > maxGas || bytes.HasPrefix(answer, word(nil)) {
		return 0, errReverts
	}
	return gas + gas/5, err
}
