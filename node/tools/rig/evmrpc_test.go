//go:build linux

package rig

import (
	"fmt"
	"testing"
	"time"

	"coffer/http/service/evm/gethtest"
)

// chainFaults each meet a customer of their own, on one platform.
var chainFaults = []struct {
	name    string
	stated  int
	inflict func(b *business, round int)
}{
	{"rpc_hangs", 5, rpcHangs},
	{"rpc_answers_late", 10, rpcAnswersLate},
	{"rpc_loses_the_answer", 20, rpcLosesTheAnswer},
	{"rpc_forgets_receipts", 20, rpcForgetsReceipts},
	{"rpc_limits_logs", 20, rpcLimitsLogs},
	{"rpc_is_another_chain", 10, rpcIsAnotherChain},
	{"rpc_denies_a_broadcast", 20, rpcDeniesABroadcast},
	{"rpc_lies_about_the_nonce", 10, rpcLiesAboutTheNonce},
	{"rpc_lies_about_the_price", 10, rpcLiesAboutThePrice},
	{"rpc_lies_about_the_wallet", 10, rpcLiesAboutTheWallet},
	{"rpc_denies_a_payment", 10, rpcDeniesAPayment},
	{"rpc_has_no_receipts", 10, rpcHasNoReceipts},
	{"rpc_has_lost_its_logs", 10, rpcHasLostItsLogs},
	{"rpc_shows_logs_of_another_branch", 10, rpcShowsLogsOfAnotherBranch},
	{"rpc_knows_no_base_fee", 5, rpcKnowsNoBaseFee},
	{"rpc_returns_without_old_state", 10, rpcReturnsWithoutOldState},
	{"deposit_before_first_contact", 5, depositBeforeFirstContact},
	{"no_gas", 10, lackGas},
	{"no_tokens", 10, lackTokens},
	{"reverted_on_chain", 20, revertOnChain},
	{"foreign_use_of_the_key", 20, useKeyElsewhere},
	{"64_requests_with_a_key", 20, repeatWithKey},
	{"64_requests_without_a_key", 20, repeatWithoutKey},
	{"19_digits", 20, payNineteenDigits},
}

func TestEVMFaults(t *testing.T) {
	t.Parallel()
	p := newPlatform(t, gethtest.Start(t), 1)
	t.Cleanup(p.finish)
	for _, f := range chainFaults {
		t.Run(f.name, func(t *testing.T) {
			t.Parallel()
			p.register(t, p.chain).funded().endure(1, f.stated, f.inflict)
		})
	}
}

// rpcHangs never answers a broadcast. Another customer is served meanwhile.
func rpcHangs(b *business, _ int) {
	b.rpc.Inject(gethtest.Hang, gethtest.Broadcast)
	tx := b.pay("1")
	b.awaitFault(1)
	b.Run("another customer", func(t *testing.T) {
		other := b.platform.register(t, b.chain).funded()
		other.paid(other.pay("1"))
	})
	b.equal("the payout", b.reread(tx).Status, "PENDING")
	b.rpc.Heal()
	b.paid(tx)
}

// rpcAnswersLate passes a broadcast on only when its caller has given up.
func rpcAnswersLate(b *business, _ int) {
	b.rpc.Inject(func(call gethtest.Call) gethtest.Answer { <-call.Gone; return call.Forward() }, gethtest.Broadcast)
	b.paid(b.pay("1"))
}

func rpcLosesTheAnswer(b *business, _ int) {
	b.rpc.Inject(func(call gethtest.Call) gethtest.Answer { call.Forward(); return gethtest.Answer{} }, gethtest.Broadcast)
	b.paid(b.pay("1"))
}

func always(answer gethtest.Answer) gethtest.Fault {
	return func(gethtest.Call) gethtest.Answer { return answer }
}

func rpcForgetsReceipts(b *business, _ int) {
	for _, answer := range []gethtest.Answer{gethtest.Result(nil), gethtest.Refusal("transaction indexing is in progress")} {
		b.rpc.Inject(always(answer), "eth_getTransactionReceipt", "eth_getTransactionByHash")
		b.paid(b.pay("1"))
		b.awaitFault(1)
	}
}

// rpcLimitsLogs refuses logs, and for a while the receipts of blocks too. No deposit is lost.
func rpcLimitsLogs(b *business, round int) {
	limit := always(gethtest.Refusal("limit exceeded"))
	b.rpc.Inject(limit, "eth_getLogs", "eth_getBlockReceipts")
	b.chain.Give("1", b.wallet)
	b.await("deposits are off", func() bool { b.chain.Mine(1); return within(time.Second, func() bool { return b.has("DEPOSITS_OFF") }) })
	b.rpc.Inject(limit, "eth_getLogs")
	b.becomes(b.booked("DEPOSIT", b.chain.Give("1", b.wallet)), "COMPLETED")
	b.equal("deposits", b.deposited("ann"), fmt.Sprint(2*round+2))
	b.paid(b.pay("1"))
	b.await("deposits are on", func() bool { return !b.has("DEPOSITS_OFF") })
}

// rpcIsAnotherChain has another chain id, and then is a second geth with our id and another genesis.
func rpcIsAnotherChain(b *business, _ int) {
	b.stoppedBy("CHAIN_CHANGED", always(gethtest.Result("0x38")), "eth_chainId")
	other := gethtest.Start(b.T, "--dev.gaslimit=12000000")
	b.stoppedBy("CHAIN_CHANGED", func(call gethtest.Call) gethtest.Answer { return other.Try(call.Method, call.Params...) })
}

func (p *platform) refusePrivateAddresses(t *testing.T) {
	p.restart("AEVION_WEBHOOK_ALLOW_PRIVATE=0")
	done, count := 0, rounds(1, 20)
	for report(t, &done, count); done < count; done++ {
		b := p.register(t, p.chain)
		b.await("the node cannot be reached", func() bool { return b.has("RPC_UNAVAILABLE") })
		b.says(b.withdraw(gethtest.NewAddress(), "1", ""), "Chain not reachable")
		b.equal("calls", b.rpc.Calls(), map[string]int{})
	}
}
