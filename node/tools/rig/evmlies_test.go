//go:build linux

package rig

import (
	"bytes"
	"fmt"

	"coffer/http/service/evm/gethtest"
)

// stoppedBy wants a fault to pause payouts, beyond its own end, until people end the pause.
func (b *business) stoppedBy(reason string, fault gethtest.Fault, methods ...string) {
	b.Helper()
	b.rpc.Inject(fault, methods...)
	b.chain.Mine(1)
	b.awaitPause(reason)
	b.rpc.Heal()
	tx := b.heldBack("PAUSED")
	b.resume()
	b.paid(tx)
}

// rpcLiesAboutTheWallet shows more nonces than are used, then fewer, then no tokens.
func rpcLiesAboutTheWallet(b *business, _ int) {
	b.stoppedBy("FOREIGN_TRANSACTION", always(gethtest.Result("0xffff")), "eth_getTransactionCount")
	b.stoppedBy("CHAIN_CHANGED", always(gethtest.Result("0x0")), "eth_getTransactionCount")
	b.stoppedBy("FOREIGN_TRANSACTION", always(gethtest.Result(fmt.Sprintf("0x%064x", 0))), "eth_call")
}

// rpcDeniesAPayment calls a transfer reverted that has paid. Then it hides the log too.
// A client that heard of a failure would pay again, so it must hear of none.
func rpcDeniesAPayment(b *business, _ int) {
	deny := func(call gethtest.Call) gethtest.Answer {
		if call.Method == "eth_getLogs" {
			return gethtest.Result([]any{})
		}
		answer := call.Forward()
		answer.Result = bytes.ReplaceAll(answer.Result, []byte(`"status":"0x1"`), []byte(`"status":"0x0"`))
		return answer
	}
	methods := []string{"eth_getTransactionReceipt", "eth_getBlockReceipts", "eth_getLogs"}
	for _, lying := range [][]string{methods[:2], methods} {
		b.rpc.Inject(deny, lying...)
		tx := b.pay("1")
		b.awaitPause("CHAIN_CHANGED")
		b.equal("the payout", b.reread(tx).Status, "PENDING")
		b.rpc.Heal()
		b.paid(tx)
		b.resume()
	}
}

// rpcDeniesABroadcast mines what it says it has refused.
func rpcDeniesABroadcast(b *business, _ int) {
	for _, lie := range []string{"nonce too low", "insufficient funds for gas * price + value", "replacement transaction underpriced"} {
		b.rpc.Inject(func(call gethtest.Call) gethtest.Answer { call.Forward(); return gethtest.Refusal(lie) }, gethtest.Broadcast)
		b.paid(b.pay("1"))
	}
}

// rpcLiesAboutTheNonce keeps a payout and says that its nonce is used. No block shows
// that, so the payout is neither freed nor signed anew, and others wait.
func rpcLiesAboutTheNonce(b *business, _ int) {
	tx, signed := b.stuck()
	used := gethtest.Result(fmt.Sprintf("%#x", b.chain.Nonce(b.hot)+1))
	b.rpc.Inject(func(call gethtest.Call) gethtest.Answer {
		if call.Method == gethtest.Broadcast {
			return gethtest.Refusal("nonce too low")
		}
		return used
	}, gethtest.Broadcast, "eth_getTransactionCount")
	b.chain.Mine(2)
	b.await("the lie is noticed", func() bool { return b.has("HISTORY_MISSING") })
	b.equal("the payout", b.reread(tx).Status, "PENDING")
	hash := b.broadcast(signed)
	b.equal("the hash", b.paid(tx).TxHash, hash)
	b.rpc.Heal()
}

func rpcLiesAboutThePrice(b *business, _ int) {
	b.rpc.Inject(always(gethtest.Result("0xe8d4a51000")), "eth_gasPrice", "eth_maxPriorityFeePerGas") // 1,000 gwei
	b.chain.Mine(1)
	b.awaitHead()
	tx := b.heldBack("GAS_PRICE_TOO_HIGH")
	b.rpc.Heal()
	b.paid(tx)
}
