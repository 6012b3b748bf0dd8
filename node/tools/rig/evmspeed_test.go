//go:build linux

package rig

import (
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	"coffer/http/service/evm/gethtest"
)

// window is how many payouts of one hot wallet are under way at once.
const window = 16

// queue has payouts wait, and lets all go at once.
func (b *business) queue(count int) (all []chainTransaction) {
	b.pause()
	for range count {
		all = append(all, b.pay("0.01"))
	}
	b.resume()
	return all
}

// perBlock waits for payouts and counts those of each block from the first to the last.
func (b *business) perBlock(payouts []chainTransaction) []int {
	var blocks []uint64
	for _, tx := range payouts {
		blocks = append(blocks, b.paid(tx).BlockNumber)
	}
	first := slices.Min(blocks)
	counts := make([]int, slices.Max(blocks)-first+1)
	for _, block := range blocks {
		counts[block-first]++
	}
	return counts
}

func TestEVMSpeed(t *testing.T) {
	t.Parallel()
	p := newPlatform(t, gethtest.Start(t), 1)
	t.Run("full_windows", func(t *testing.T) { p.register(t, p.chain).funded().endure(1, 5, fillWindows) })
	t.Run("watched_addresses", func(t *testing.T) { p.register(t, p.chain).funded().watchAddresses() })
	p.finish()
}

// fillWindows depends on no clock: the chain stands still until a whole window is broadcast.
func fillWindows(b *business, _ int) {
	b.rpc.Inject(gethtest.Swallow, gethtest.Broadcast)
	mined := len(b.rpc.Signed())
	payouts := b.queue(3 * window)
	for range 3 {
		b.await("a full window", func() bool { return len(b.rpc.Signed()) >= mined+window })
		signed := b.rpc.Signed()[mined:]
		b.equal("payouts under way", len(signed), window)
		for _, one := range slices.Backward(signed) { // none can be mined before the first
			b.broadcast(one)
		}
		mined += window
	}
	b.equal("payouts by block", slices.DeleteFunc(b.perBlock(payouts), func(count int) bool { return count == 0 }), []int{window, window, window})
}

// TestEVMBlocksOnAClockAreFull runs alone. The first block is cut wherever the pause
// ends, and the last has the rest. PERIOD is the seconds between blocks.
func TestEVMBlocksOnAClockAreFull(t *testing.T) {
	needsTime(t)
	period := wish("PERIOD", 3)
	p := newPlatform(t, gethtest.Start(t, fmt.Sprint("--dev.period=", period)), 1, "COFFER_CHAIN_POLL=3s")
	b := p.register(t, p.chain).funded()
	counts := b.perBlock(b.queue(20 * window))
	t.Logf("FAULTS EVM payouts in blocks of %d s: %v", period, counts)
	b.equal("payouts by block", counts[1:len(counts)-1], slices.Repeat([]int{window}, len(counts)-2))
	b.audit()
}

// watchAddresses counts what blocks with 20 deposits each cost.
func (b *business) watchAddresses() {
	const blocks, deposits, clients = 5, 20, 20
	answers := make([]envelope, 200)
	if atLength {
		answers = make([]envelope, 10_000)
	}
	var all sync.WaitGroup
	for first := range clients {
		all.Go(func() {
			for i := first; i < len(answers); i += clients {
				answers[i] = b.ask(b.key, "POST customers/wallet", object{"userId": fmt.Sprint(i)})
			}
		})
	}
	all.Wait()
	var addresses []string
	for _, got := range answers {
		addresses = append(addresses, resultOf[struct{ Address string }](b.T, got).Address)
	}
	var named atomic.Int64
	b.rpc.Inject(func(call gethtest.Call) gethtest.Answer {
		if carries(call, b.wallet) {
			named.Add(1)
		}
		return call.Forward()
	})
	head := b.chain.Head()
	b.awaitHead()
	before := b.rpc.Calls()
	for block := range blocks {
		first := block * len(addresses) / blocks
		b.chain.Give("1", addresses[first:first+deposits]...)
		for user := range deposits {
			b.await("a deposit", func() bool { return b.deposited(fmt.Sprint(first+user)) == "1" })
		}
	}
	calls := b.rpc.Calls()
	for method, count := range before {
		calls[method] -= count
	}
	passes, mined := calls["eth_getLogs"]+calls["eth_getBlockReceipts"], int(b.chain.Head()-head)
	b.Logf("FAULTS EVM %d watched addresses: %d passes for %d blocks; all calls: %v", len(addresses), passes, mined, calls)
	b.equal("at most one pass a block", passes <= mined, true)
	b.equal("calls that name an idle address", named.Load(), int64(0))
}
