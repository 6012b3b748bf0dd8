package bench

import (
	"context"
	"sync/atomic"
	"time"
)

// growth is P7: the loads of P1 and P3 on an empty ledger of 100,000 wallets and
// again at 10 million transfers. Targets: 0.8 of the rates, and at most 1 GiB of
// anonymous memory all the while.
var growth = benchmark{id: "P7", measure: func(ctx context.Context, b *bank) ([]figure, error) {
	if b.growthWallets == 0 { // else they are open
		if err := b.open(ctx, 9*len(b.wallets)); err != nil {
			return nil, err
		}
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	peak := b.nodes[0].watchMemory(ctx)
	single, batched := b.singles(), b.batched()
	single.duration, batched.duration = b.Duration/2, b.Duration/2 // the ledger is still small after them
	var all []measured
	for _, size := range []int64{0, b.Transfers} {
		if err := b.fill(ctx, size); err != nil {
			return nil, err
		}
		for _, p := range []phase{single, batched} {
			m, err := b.transfer(ctx, p)
			if err != nil {
				return nil, err
			}
			all = append(all, m)
		}
	}
	return []figure{
		{what: "single transfers, full ledger against an empty one", value: all[2].perSecond / all[0].perSecond, unit: "x", atLeast: 0.8, phases: []measured{all[0], all[2]}},
		{what: "batches, full ledger against an empty one", value: all[3].perSecond / all[1].perSecond, unit: "x", atLeast: 0.8, phases: []measured{all[1], all[3]}},
		{what: "anonymous memory, highest", value: float64(peak.Load()) / (1 << 20), unit: "MiB", atMost: 1 << 10, phases: all},
	}, nil
}}

// watchMemory keeps the highest anonymous memory of the process until ctx ends.
func (n *node) watchMemory(ctx context.Context) *atomic.Uint64 { return watchMemoryOf(ctx, n.pid) }

func watchMemoryOf(ctx context.Context, pid func() int) *atomic.Uint64 {
	var peak atomic.Uint64
	go func() {
		for ; ctx.Err() == nil; pause(ctx, 100*time.Millisecond) {
			peak.Store(max(peak.Load(), memory(pid())))
		}
	}()
	return &peak
}
