//go:build linux

package rig

import (
	"crypto/rand"
	"fmt"
	"strings"
	"sync"
	"testing"

	"coffer/http/service/evm/gethtest"
)

// lackGas needs a new hot wallet each time.
func lackGas(first *business, _ int) {
	first.Run("new customer", func(t *testing.T) {
		b := first.platform.register(t, first.chain)
		b.chain.Give("10", b.hot)
		tx := b.heldBack("INSUFFICIENT_GAS")
		b.await("a warning", func() bool { return b.has("GAS_LOW") })
		b.chain.Fund(b.hot, "1")
		b.paid(tx)
		b.audit()
	})
}

// lackTokens has the issuer empty the hot wallet under a payout that is already approved.
func lackTokens(b *business, _ int) {
	b.pause()
	tx, large, all := b.pay("1"), b.pay("101"), b.chain.Balance(b.hot)
	b.chain.Seize(b.hot, all)
	b.owe(b.chain.Issuer, all)
	b.awaitHead()
	b.resume()
	b.unsigned(b.becomes(tx, "PENDING INSUFFICIENT_FUNDS"))
	b.says(b.withdraw(gethtest.NewAddress(), "1", ""), "Insufficient hot wallet balance")
	b.says(b.decide(b.platform.ada, large, true), "Insufficient hot wallet balance")
	b.chain.Give(fmt.Sprint(200+len(b.owed)), b.hot)
	b.paid(resultOf[chainTransaction](b.T, b.decide(b.platform.ada, large, true)))
	b.paid(tx)
}

// revertOnChain blocks the recipient between signature and block.
func revertOnChain(b *business, _ int) {
	tx, _ := b.stuck()
	b.chain.Treat(tx.To, gethtest.Revert)
	b.rpc.Heal()
	b.becomes(tx, "CANCELLED REVERTED_ON_CHAIN")
	b.paid(b.pay("1"))
}

// flood sends 64 identical requests at once. They must make one payout; it counts their statuses.
func (b *business) flood(key string) map[int]int {
	to, answers := gethtest.NewAddress(), make([]envelope, 64)
	var all sync.WaitGroup
	for i := range answers {
		all.Go(func() { answers[i] = b.withdraw(to, "1", key) })
	}
	all.Wait()
	statuses, payouts := map[int]int{}, map[string]bool{}
	var tx chainTransaction
	for _, got := range answers {
		if statuses[got.StatusCode]++; got.StatusCode == 200 {
			tx = resultOf[chainTransaction](b.T, got)
			payouts[tx.ID] = true
		}
	}
	b.equal("payouts", len(payouts), 1)
	b.paid(tx)
	return statuses
}

func repeatWithKey(b *business, _ int) {
	b.equal("answers", b.flood(rand.Text()), map[int]int{200: 64})
}

func repeatWithoutKey(b *business, _ int) {
	b.equal("answers", b.flood(""), map[int]int{200: 1, 409: 63})
}

// payNineteenDigits moves more units than an int64 holds, in and out. A 19th decimal is refused.
func payNineteenDigits(b *business, round int) {
	amount := fmt.Sprintf("9.876543210987%05d1", round)
	units := strings.Replace(amount, ".", "", 1)
	tx := b.paid(b.pay(amount))
	b.equal("the payout", []string{tx.AmountBase, b.chain.Balance(tx.To)}, []string{units, amount})
	b.equal("the deposit", b.booked("DEPOSIT", b.chain.Give(amount, b.wallet)).AmountBase, units)
	b.says(b.withdraw(tx.To, amount+"1", ""), `"amount" is invalid`)
}

// TestEVMReorganisation replaces 12 blocks with a payout and a deposit, where 15 are final.
func TestEVMReorganisation(t *testing.T) {
	t.Parallel()
	p := newPlatform(t, gethtest.Start(t), 1, "COFFER_CHAIN_CONFIRMATIONS=1337:15")
	b := p.register(t, p.chain).funded()
	b.chain.Mine(15)
	b.awaitHead()
	b.endure(1, 20, reorganise)
	p.finish()
}

func reorganise(b *business, round int) {
	fork := b.chain.Head()
	tx := b.becomes(b.pay("1"), "COMPLETED")
	deposit := b.booked("DEPOSIT", b.chain.Give("1", b.wallet))
	signed := gethtest.Ask[string](b.chain, "eth_getRawTransactionByHash", deposit.TxHash)
	b.chain.Mine(int(fork + 12 - b.chain.Head()))
	b.awaitHead()
	b.equal("the deposit", b.reread(deposit).Status, "PENDING")

	b.rpc.Inject(gethtest.Swallow, gethtest.Broadcast)
	b.chain.Reorganise(fork)
	b.becomes(tx, "PENDING")
	b.becomes(deposit, "CANCELLED")
	b.rpc.Heal()
	b.equal("the hash on the new branch", b.paid(tx).TxHash, tx.TxHash)
	b.broadcast(signed)
	b.becomes(deposit, "PENDING")
	b.chain.Mine(15)
	b.becomes(b.booked("DEPOSIT", deposit.TxHash), "COMPLETED")
	b.equal("deposits", b.deposited("ann"), fmt.Sprint(round+1))

	fork = b.chain.Head()
	credited := b.booked("DEPOSIT", b.chain.Give("5", b.wallet))
	b.chain.Mine(15)
	b.becomes(credited, "COMPLETED")
	b.chain.Reorganise(fork)
	b.becomes(credited, "CANCELLED")
	b.equal("deposits after a credit was taken back", b.deposited("ann"), fmt.Sprint(round+1))
}
