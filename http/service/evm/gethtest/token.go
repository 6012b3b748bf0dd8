package gethtest

import (
	"crypto/rand"
	_ "embed"
	"encoding/json"
	"fmt"
	"math/big"
	"strings"
)

//go:embed Token.bin
var bytecode string

// Selectors and the event of Token.sol.
const (
	transfer       = "0xa9059cbb"
	transferFrom   = "0x23b872dd"
	transferToEach = "0x22beaf70"
	treat          = "0x1e0b4d5c"
	balanceOf      = "0x70a08231"
	transferTopic  = "0xddf252ad1be2c89b69c2b068fc378daa952ba7f163c4a11628f55a4df523b3ef"
)

// Treatment is what the token does with transfers to an address.
type Treatment int

// The treatments of Token.sol.
const (
	Pay Treatment = iota
	Revert
	ReturnFalse
)

// Transfer is one log of the token. Like all amounts here, its own is whole tokens as text, such as 0.5.
type Transfer struct {
	From, To, Amount, Hash string
	Block                  uint64
}

// NewAddress is one that nobody has used.
func NewAddress() string {
	var address [20]byte
	_, _ = rand.Read(address[:]) // it never fails
	return fmt.Sprintf("%#x", address)
}

// WithAnotherToken is the same chain with a second contract of the same kind.
func (c Chain) WithAnotherToken() *Chain {
	c.Token = c.deploy()
	return &c
}

// Fund sends coins for gas.
func (c *Chain) Fund(to, coins string) {
	c.send(map[string]string{"to": to, "value": fmt.Sprintf("%#x", base(coins))})
}

// Give sends each recipient an amount of tokens, in one transaction whose hash it returns.
func (c *Chain) Give(amount string, recipients ...string) string {
	arguments := []any{base(amount), 64, len(recipients)}
	for _, to := range recipients {
		arguments = append(arguments, number(to))
	}
	return c.send(c.call(transferToEach, arguments...)).TransactionHash
}

// Seize takes tokens without their holder's key.
func (c *Chain) Seize(from, amount string) {
	c.send(c.call(transferFrom, number(from), number(c.Issuer), base(amount)))
}

// Treat decides what becomes of transfers to a recipient.
func (c *Chain) Treat(recipient string, how Treatment) { c.send(c.call(treat, number(recipient), how)) }

// Balance is the tokens of an address.
func (c *Chain) Balance(holder string) string {
	return whole(Ask[string](c, "eth_call", c.call(balanceOf, number(holder)), "latest"))
}

// TransfersFrom are all that the present chain shows of a sender, the oldest first.
func (c *Chain) TransfersFrom(sender string) []Transfer { return c.transfers(sender, "0x0", "latest") }

// TransfersIn are those of a sender in one block.
func (c *Chain) TransfersIn(block uint64, sender string) []Transfer {
	return c.transfers(sender, fmt.Sprintf("%#x", block), fmt.Sprintf("%#x", block))
}

func (c *Chain) transfers(sender, first, last string) (all []Transfer) {
	type log struct {
		Topics                             []string
		Data, TransactionHash, BlockNumber string
	}
	filter := map[string]any{"fromBlock": first, "toBlock": last, "address": c.Token, "topics": []string{transferTopic, fmt.Sprintf("0x%064x", number(sender))}}
	for _, l := range Ask[[]log](c, "eth_getLogs", filter) {
		all = append(all, Transfer{sender, "0x" + l.Topics[2][26:], whole(l.Data), l.TransactionHash, number(l.BlockNumber).Uint64()})
	}
	return all
}

func (c *Chain) deploy() string {
	return c.send(map[string]string{"data": "0x" + strings.TrimSpace(bytecode)}).ContractAddress
}

func (c *Chain) call(data string, arguments ...any) map[string]string {
	for _, argument := range arguments {
		data += fmt.Sprintf("%064x", argument)
	}
	return map[string]string{"to": c.Token, "data": data}
}

type receipt struct{ Status, TransactionHash, ContractAddress string }

// send has a transaction of the issuer mined with success.
func (c *Chain) send(tx map[string]string) (r receipt) {
	c.t.Helper()
	c.sending.Lock()
	defer c.sending.Unlock()
	nonce := c.Nonce(c.Issuer)
	tx["from"], tx["nonce"] = c.Issuer, fmt.Sprintf("%#x", nonce)
	hash := Ask[string](c, "eth_sendTransaction", tx)
	c.await("a receipt", func() bool {
		return json.Unmarshal(c.Try("eth_getTransactionReceipt", hash).Result, &r) == nil && r.Status != "" && c.Nonce(c.Issuer) > nonce
	})
	if r.Status != "0x1" {
		c.t.Fatalf("%v was reverted", tx)
	}
	return r
}

func base(amount string) *big.Int {
	exact, _ := new(big.Rat).SetString(amount + "e18")
	return exact.Num()
}

func whole(hex string) string {
	text := new(big.Rat).SetFrac(number(hex), base("1")).FloatString(18)
	return strings.TrimSuffix(strings.TrimRight(text, "0"), ".")
}
