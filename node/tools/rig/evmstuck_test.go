//go:build linux

package rig

import (
	"testing"

	"coffer/http/service/evm/gethtest"
)

// TestEVMStuck lets no fee rise by itself.
func TestEVMStuck(t *testing.T) {
	t.Parallel()
	p := newPlatform(t, gethtest.Start(t), 1, "COFFER_CHAIN_STUCK_AFTER=1h")
	p.run(t, "higher_fee_by_request", func(t *testing.T) { p.register(t, p.chain).funded().endure(1, 10, raiseTheFee) })
	p.run(t, "nonce_gap", func(t *testing.T) { p.register(t, p.chain).funded().endure(1, 10, leaveANonceGap) })
	p.finish()
}

func (b *business) speedUp(tx chainTransaction) {
	b.Helper()
	b.says(b.ask(b.key, "POST assetsTransaction/withdraw/speed-up", object{"transactionId": tx.ID}), "Higher fee requested")
	b.await("a second variant", func() bool { return len(b.variants(tx)) > 1 })
}

func raiseTheFee(b *business, _ int) {
	tx, _ := b.stuck()
	first := b.reread(tx).TxHash
	b.speedUp(tx)
	b.rpc.Heal()
	b.equal("the first variant has paid", b.paid(tx).TxHash == first, false)
	b.equal("variants", len(b.variants(tx)), 2)
}

// leaveANonceGap replaces the block of a foreign transaction behind which a payout is signed.
func leaveANonceGap(b *business, _ int) {
	fork, owed := b.chain.Head(), b.owed
	foreign := b.booked("DEBIT", b.spendElsewhere(gethtest.NewAddress(), "3"))
	b.awaitPause("FOREIGN_TRANSACTION")
	b.resume()
	tx, _ := b.stuck()
	b.chain.Reorganise(fork)
	b.owed = owed
	b.becomes(foreign, "CANCELLED")
	b.speedUp(tx)
	b.rpc.Heal()
	b.paid(tx)
}
