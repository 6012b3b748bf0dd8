//go:build linux

package rig

import (
	"sync/atomic"
	"testing"
	"time"

	"coffer/http/service/evm/gethtest"
)

// moment is when, around the broadcast of a payout, its sender is killed. It calls
// kill, which returns when the process is gone.
type moment struct {
	name   string
	method string
	at     func(call gethtest.Call, kill func(), delay time.Duration) gethtest.Answer
}

var moments = []moment{
	{"before_signing", "eth_estimateGas", killSoonAfter},
	{"before_broadcast", gethtest.Broadcast, func(_ gethtest.Call, kill func(), _ time.Duration) gethtest.Answer { kill(); return gethtest.Answer{} }},
	{"during_broadcast", gethtest.Broadcast, func(call gethtest.Call, kill func(), _ time.Duration) gethtest.Answer {
		defer kill()
		return call.Forward()
	}},
	{"after_broadcast", gethtest.Broadcast, killSoonAfter},
}

// killSoonAfter lets the answer through. The kill meets what follows from it, within 0.25 to 128 ms.
func killSoonAfter(call gethtest.Call, kill func(), delay time.Duration) gethtest.Answer {
	defer time.AfterFunc(delay, kill)
	return call.Forward()
}

func TestEVMKillNode(t *testing.T)   { killSenders(t, 1) }
func TestEVMKillLeader(t *testing.T) { killSenders(t, 3) }

// killSenders tries all moments on one platform; with FAULTS each has its own, side by side.
func killSenders(t *testing.T, nodes int) {
	t.Parallel()
	chain := gethtest.Start(t)
	var common *platform
	if !atLength {
		common = newPlatform(t, chain, nodes)
		defer common.finish()
	}
	for _, m := range moments {
		t.Run(m.name, func(t *testing.T) {
			p := common
			if atLength {
				t.Parallel()
				p = newPlatform(t, chain, nodes)
				defer p.finish()
			}
			defer p.hand(p.t)
			p.hand(t)
			b := p.register(t, chain).funded()
			_, random := newSeed(t)
			b.endure(1, 100, func(b *business, _ int) { m.inflict(b, 250*time.Microsecond<<random.IntN(10)) })
			b.equal("nonces used", int(b.chain.Nonce(b.hot)), len(b.owed))
		})
	}
}

// inflict kills the leader over one payout, whose client repeats its request.
func (m moment) inflict(b *business, delay time.Duration) {
	leader, to := b.platform.Leader(), gethtest.NewAddress()
	life := leader.run
	var met atomic.Bool
	b.rpc.Inject(func(call gethtest.Call) gethtest.Answer {
		if !carries(call, to) || met.Swap(true) {
			return call.Forward()
		}
		return m.at(call, func() {
			_ = life.command.Process.Kill() // a failed test has ended it
			<-life.ended
		}, delay)
	}, m.method)
	first := make(chan envelope, 1)
	go func() { first <- b.withdraw(to, "0.01", to) }()
	b.equal("the exit code of a killed process", leader.Wait(), -1)
	if len(b.platform.Nodes) > 1 {
		b.platform.Leader() // another one takes over
	}
	leader.Start()
	tx := b.paid(resultOf[chainTransaction](b.T, <-first))
	b.equal("the repeated payout", resultOf[chainTransaction](b.T, b.withdraw(to, "0.01", to)).ID, tx.ID)
	b.equal("the recipient's balance", b.chain.Balance(to), "0.01")
}
