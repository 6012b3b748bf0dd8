//go:build linux

package rig

import (
	"fmt"
	"testing"
	"time"

	"coffer/http/service/evm/gethtest"
)

// TestEVMSharedNode has four customers with two tokens behind one URL, so that their calls are shared.
func TestEVMSharedNode(t *testing.T) {
	t.Parallel()
	p := newPlatform(t, gethtest.Start(t), 1, "COFFER_CHAIN_CONFIRMATIONS=1337:15")
	rpc, other := gethtest.NewProxy(p.chain), p.chain.WithAnotherToken()
	var all []*business
	for _, chain := range []*gethtest.Chain{p.chain, p.chain, other, other} {
		all = append(all, p.registerAt(t, chain, rpc).funded())
	}
	done, count := 0, rounds(1, 20)
	report(t, &done, count)
	_, random := newSeed(t)
	for ; done < count; done++ {
		reorganiseUnderAll(all, done)
		for i, m := range moments {
			idle := all[(i+1)%len(all)]
			hash := idle.chain.Give("2", idle.hot)
			m.inflict(all[i], 250*time.Microsecond<<random.IntN(10))
			idle.booked("CREDIT", hash)
		}
	}
	p.chain.Mine(15)
	for _, b := range all {
		b.audit()
	}
	p.finish()
}

// reorganiseUnderAll replaces blocks with a deposit for each customer and a payout of one. Each then gets a deposit that stays.
func reorganiseUnderAll(all []*business, round int) {
	payer := all[round%len(all)]
	payer.chain.Mine(15)
	fork := payer.chain.Head()
	tx := payer.becomes(payer.pay("1"), "COMPLETED")
	var lost []chainTransaction
	for _, b := range all {
		lost = append(lost, b.booked("DEPOSIT", b.chain.Give("5", b.wallet)))
	}

	payer.rpc.Inject(gethtest.Swallow, gethtest.Broadcast)
	payer.chain.Reorganise(fork)
	payer.becomes(tx, "PENDING")
	for i, b := range all {
		b.becomes(lost[i], "CANCELLED")
	}
	payer.rpc.Heal()
	payer.equal("the hash on the new branch", payer.paid(tx).TxHash, tx.TxHash)

	var kept []chainTransaction
	for _, b := range all {
		kept = append(kept, b.booked("DEPOSIT", b.chain.Give("1", b.wallet)))
	}
	payer.chain.Mine(15)
	for i, b := range all {
		b.becomes(kept[i], "COMPLETED")
		b.equal("deposits", b.deposited("ann"), fmt.Sprint(round+1))
	}
}
