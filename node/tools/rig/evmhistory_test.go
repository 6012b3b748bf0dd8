//go:build linux

package rig

import (
	"bytes"
	"fmt"
	"strconv"
	"testing"

	"coffer/http/service/evm/gethtest"
)

var receiptMethods = []string{"eth_getTransactionReceipt", "eth_getBlockReceipts"}

// rewriting replaces a text in what the real node answers.
func rewriting(text, by string) gethtest.Fault {
	return func(call gethtest.Call) gethtest.Answer {
		answer := call.Forward()
		answer.Result = bytes.ReplaceAll(answer.Result, []byte(text), []byte(by))
		return answer
	}
}

// rpcHasNoReceipts leaves only logs to prove a payment, and blooms to prove that there was none.
func rpcHasNoReceipts(b *business, _ int) {
	tx, _ := b.stuck()
	b.chain.Treat(tx.To, gethtest.Revert)
	b.rpc.Inject(always(gethtest.Result(nil)), receiptMethods...)
	b.becomes(tx, "CANCELLED REVERTED_ON_CHAIN")
	b.paid(b.pay("1"))
}

// rpcHasLostItsLogs shows a block with our transaction, and nothing of what it has done.
func rpcHasLostItsLogs(b *business, _ int) {
	b.rpc.Inject(always(gethtest.Result([]any{})), append(receiptMethods, "eth_getLogs")...)
	tx := b.becomes(b.pay("1"), "PENDING HISTORY_MISSING")
	b.rpc.Heal()
	b.paid(tx)
	b.await("the problem ends", func() bool { return !b.has("HISTORY_MISSING") })
}

func rpcShowsLogsOfAnotherBranch(b *business, round int) {
	b.rpc.Inject(rewriting(`"blockHash":`, fmt.Sprintf(`"blockHash":"0x%064x","was":`, 1)), "eth_getLogs")
	hash := b.chain.Give("1", b.wallet)
	b.await("the node is not believed", func() bool { return b.has("RPC_UNAVAILABLE") })
	b.equal("deposits", b.deposited("ann"), fmt.Sprint(round))
	b.rpc.Heal()
	b.becomes(b.booked("DEPOSIT", hash), "COMPLETED")
}

// rpcKnowsNoBaseFee is a chain from before EIP-1559.
func rpcKnowsNoBaseFee(b *business, _ int) {
	b.rpc.Inject(rewriting("baseFeePerGas", "was"), "eth_getBlockByNumber")
	b.awaitFault(1)
	b.chain.Mine(1)
	b.awaitHead()
	tx := b.paid(b.pay("1"))
	b.equal("the type", gethtest.Ask[struct{ Type string }](b.chain, "eth_getTransactionByHash", tx.TxHash).Type, "0x0")
}

// rpcReturnsWithoutOldState has been away for a payout and a deposit. Then it gives the logs of one
// block at a time, and no state of those blocks.
func rpcReturnsWithoutOldState(b *business, _ int) {
	tx, signed := b.stuck()
	b.rpc.Inject(always(gethtest.Answer{}))
	b.becomes(tx, "PENDING RPC_UNAVAILABLE")
	b.chain.Mine(2)
	b.broadcast(signed)
	hash := b.chain.Give("1", b.wallet)
	b.chain.Mine(2)
	kept := b.chain.Head()
	b.rpc.Inject(func(call gethtest.Call) gethtest.Answer {
		switch last := call.Params[len(call.Params)-1].(type) {
		case map[string]any:
			if last["fromBlock"] != last["toBlock"] {
				return gethtest.Refusal("block range too wide")
			}
		case string:
			if block, err := strconv.ParseUint(last, 0, 64); err == nil && block < kept {
				return gethtest.Refusal("missing trie node")
			}
		}
		return call.Forward()
	}, "eth_getLogs", "eth_getTransactionCount", "eth_getBalance", "eth_call")
	b.paid(tx)
	b.becomes(b.booked("DEPOSIT", hash), "COMPLETED")
	b.rpc.Heal()
}

// depositBeforeFirstContact reaches an address while the node has never answered.
func depositBeforeFirstContact(first *business, _ int) {
	first.Run("new customer", func(t *testing.T) {
		b := first.platform.registerUnder(t, first.chain, always(gethtest.Answer{}))
		hash := b.chain.Give("1", b.wallet)
		b.chain.Mine(5)
		b.rpc.Heal()
		b.becomes(b.booked("DEPOSIT", hash), "COMPLETED")
	})
}
