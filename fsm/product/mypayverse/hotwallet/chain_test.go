package hotwallet_test

import (
	"fmt"
	"math/big"

	"coffer/fsm/custody"
	"coffer/fsm/product/mypayverse/hotwallet"
)

// sent is a transaction as a chain knows it. Without an amount it moves no token.
type sent struct {
	hash, from, to string
	nonce          uint64
	amount         custody.Native
	reverts        bool
}

type block struct {
	hash string
	txs  []sent
}

// chain is a token on a chain, as little of it as custody can tell apart.
type chain struct {
	blocks []block
	hashes int
}

func (c *chain) newHash() string {
	c.hashes++
	return fmt.Sprintf("0x%064x", c.hashes)
}

func (c *chain) mine(txs ...sent) { c.blocks = append(c.blocks, block{c.newHash(), txs}) }

func (c *chain) head() hotwallet.Block { return c.at(uint64(len(c.blocks) - 1)) }

func (c *chain) at(number uint64) hotwallet.Block {
	return hotwallet.Block{Number: number, Hash: c.blocks[number].hash}
}

// replace puts empty blocks in the place of the newest ones.
func (c *chain) replace(depth int) {
	c.blocks = c.blocks[:len(c.blocks)-depth]
	for range depth {
		c.mine()
	}
}

// transfer is signed by somebody else, with the sender's next nonce.
func (c *chain) transfer(from, to string, amount custody.Native) sent {
	return sent{hash: c.newHash(), from: from, to: to, nonce: c.account(from).Nonce, amount: amount}
}

func (c *chain) usesAfter(number uint64) (uses []hotwallet.Use) {
	for number++; number < uint64(len(c.blocks)); number++ {
		for _, tx := range c.blocks[number].txs {
			u := hotwallet.Use{Sender: tx.from, Nonce: tx.nonce, Hash: tx.hash, Block: number, Reverted: tx.reverts, Fee: "7"}
			if tx.amount != "" && !tx.reverts {
				u.Logs = []hotwallet.Log{{Hash: tx.hash, Block: number, From: tx.from, To: tx.to, Amount: tx.amount}}
			}
			uses = append(uses, u)
		}
	}
	return uses
}

func (c *chain) account(address string) hotwallet.Account {
	a, held := hotwallet.Account{Address: address, Coins: "1000"}, new(big.Int)
	for _, b := range c.blocks {
		for _, tx := range b.txs {
			if tx.from == address {
				a.Nonce++
			}
			switch {
			case tx.reverts:
			case tx.from == address:
				held.Sub(held, tx.amount.Big())
			case tx.to == address:
				held.Add(held, tx.amount.Big())
			}
		}
	}
	a.Tokens = custody.NativeOf(held)
	return a
}

func address(n int) string { return fmt.Sprintf("0xa%039x", n) }

func tokens(text string) custody.Native {
	n, _ := custody.ParseNative(text, 18)
	return n
}
