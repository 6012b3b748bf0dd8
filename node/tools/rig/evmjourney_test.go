//go:build linux

package rig

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"

	"coffer/http/service/evm/gethtest"
)

func TestEVMJourneys(t *testing.T) {
	t.Parallel()
	p := newPlatform(t, gethtest.Start(t), 1, "MYPAYVERSE_SYNC_WAIT=25s", "COFFER_CHAIN_STUCK_AFTER=1s")
	b := p.register(t, p.chain)
	heard := b.listen()
	b.awaitHead()
	b.takeDeposits()
	b.payOut()
	p.restart("MYPAYVERSE_SYNC_WAIT=0")
	b.outbidWhatIsStuck()
	b.cancelWhatIsStuck()
	b.pausePayouts()
	b.rotateKey()
	for _, event := range strings.Fields("deposit.completed withdraw.waiting withdraw.completed withdraw.rejected withdraw.cancelled customer.problem") {
		b.await("a webhook "+event, func() bool { _, ok := heard.Load(event); return ok })
	}
	p.finish()
}

// listen collects the types of the customer's webhooks.
func (b *business) listen() *sync.Map {
	heard := new(sync.Map)
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var event struct{ Type string }
		if json.NewDecoder(r.Body).Decode(&event) == nil {
			heard.Store(event.Type, true)
		}
	}))
	b.Cleanup(server.Close)
	b.says(b.ask(b.platform.bob, "PATCH customers/{id}", object{"webhookUrl": server.URL}), "SUCCESS")
	return heard
}

func (b *business) takeDeposits() {
	b.chain.WithAnotherToken().Give("7", b.wallet)
	b.chain.Give("200", b.wallet, b.wallet)
	b.becomes(b.booked("DEPOSIT", b.chain.Give("50.5", b.provision("ben"))), "COMPLETED")
	b.equal("deposits", []string{b.deposited("ann"), b.deposited("ben")}, []string{"400", "50.5"})

	b.says(b.ask(b.platform.bob, "POST customers/{id}/sweep", object{}), "Not enough gas")
	b.chain.Fund(b.hot, "0.0002")
	b.await("a warning while gas is left", func() bool { return b.status().HotWallet.PayoutsLeft != "0" && b.has("GAS_LOW") })
	b.chain.Fund(b.hot, "10")
	b.await("the warning ends", func() bool { return !b.has("GAS_LOW") })
	swept := resultOf[map[string]json.Number](b.T, b.ask(b.platform.bob, "POST customers/{id}/sweep", object{}))
	b.equal("the sweep", swept, map[string]json.Number{"wallets": "2", "amount": "450.5"})
	b.await("all is in the hot wallet", func() bool { return b.chain.Balance(b.hot) == "450.5" })
	b.audit()
}

func (b *business) payOut() {
	small := b.withdraw(gethtest.NewAddress(), "100", "")
	b.says(small, "Withdraw completed")
	b.paid(resultOf[chainTransaction](b.T, small))

	large, unwanted := b.pay("100.000000000000000001"), b.pay("200")
	b.equal("a large payout", large.Status, "WAITING_APPROVAL")
	b.says(b.decide(b.platform.bob, large, true), "Forbidden")
	b.says(b.decide(b.platform.ada, unwanted, false), "Withdraw rejected")
	b.says(b.decide(b.platform.ada, large, true), "Withdraw approved and completed")
	b.paid(large)

	for _, treatment := range []gethtest.Treatment{gethtest.Revert, gethtest.ReturnFalse} {
		blocked := gethtest.NewAddress()
		b.chain.Treat(blocked, treatment)
		b.awaitHead() // else the trial call may be made at the block before
		b.says(b.withdraw(blocked, "1", ""), "Transfer would revert")
	}
	b.audit()
}

// stuck makes a payout that the node takes and does not mine. It returns the signed bytes too.
func (b *business) stuck() (chainTransaction, string) {
	b.Helper()
	b.rpc.Inject(gethtest.Swallow, gethtest.Broadcast)
	tx := b.pay("1")
	b.await("a broadcast", func() bool { return len(b.variants(tx)) > 0 })
	return tx, b.variants(tx)[0]
}

// variants are the signed bytes of a payout that the proxy has seen.
func (b *business) variants(tx chainTransaction) []string {
	return slices.DeleteFunc(b.rpc.Signed(), func(signed string) bool { return !strings.Contains(signed, tx.To[2:]) })
}

// broadcast goes round the proxy.
func (b *business) broadcast(signed string) (hash string) {
	b.Helper()
	return gethtest.Ask[string](b.chain, gethtest.Broadcast, signed)
}

// outbidWhatIsStuck has two payouts get dearer variants. The second waits in the pool of
// geth, which must take its variant in its place; of the first the oldest bytes are mined.
func (b *business) outbidWhatIsStuck() {
	first, oldest := b.stuck()
	second, _ := b.stuck()
	b.await("variants", func() bool { return len(b.variants(first)) > 1 && len(b.variants(second)) > 1 })
	b.broadcast(b.variants(second)[0])
	dearer := b.broadcast(b.variants(second)[1])
	want := []string{b.broadcast(oldest), dearer}
	b.equal("the hashes", []string{b.paid(first).TxHash, b.paid(second).TxHash}, want)
	b.rpc.Heal()
	b.audit()
}

// cancelWhatIsStuck comes too late once, and once in time.
func (b *business) cancelWhatIsStuck() {
	late, signed := b.stuck()
	b.says(b.cancel(late), "Withdraw cancellation pending")
	b.broadcast(signed)
	b.paid(late)

	tx, _ := b.stuck()
	b.says(b.cancel(tx), "Withdraw cancellation pending")
	b.rpc.Inject(func(call gethtest.Call) gethtest.Answer {
		if carries(call, tx.To) {
			return gethtest.Swallow(call)
		}
		return call.Forward()
	}, gethtest.Broadcast)
	b.becomes(tx, "CANCELLED CANCELLED_BY_REQUEST")
	b.rpc.Heal()
	b.audit()
}

// carries tells whether an address stands anywhere in a call.
func carries(call gethtest.Call, address string) bool {
	return strings.Contains(fmt.Sprint(call.Params), address[2:])
}

func (b *business) pausePayouts() {
	b.pause()
	b.says(b.cancel(b.pay("2")), "Withdraw cancelled")
	tx := b.heldBack("PAUSED")
	b.resume()
	b.paid(tx)
	b.audit()
}

// heldBack makes a payout that waits for a reason. It is not signed while two blocks are read.
func (b *business) heldBack(reason string) chainTransaction {
	b.Helper()
	tx := b.becomes(b.pay("1"), "PENDING "+reason)
	for range 2 {
		b.chain.Mine(1)
		b.awaitHead()
	}
	b.unsigned(tx)
	return tx
}

func (b *business) unsigned(tx chainTransaction) {
	b.Helper()
	b.equal("broadcasts", len(b.variants(tx)), 0)
}

func (b *business) rotateKey() {
	tx, _ := b.stuck()
	b.together("POST customers/{id}/rotate", object{})
	b.rpc.Heal()
	b.paid(tx)
	b.await("the old hot wallet is empty", func() bool { return b.chain.Balance(b.hot) == "0" })
	b.hot, b.owed = b.settings().HotwalletAddress, nil
	b.equal("the new hot wallet", b.chain.Balance(b.hot), "245.499999999999999999")
	b.chain.Fund(b.hot, "1")
	b.paid(b.pay("1"))
	b.audit()
}
