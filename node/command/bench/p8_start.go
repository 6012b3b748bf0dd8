package bench

import (
	"context"
	"time"
)

// restarts is P8: the time from exec to the first durable write at 10 million
// transfers, after a stop in good order and after kill -9 under the load of P3.
// Targets: 2 s, and the 5 s of a failover. Every acknowledged write must still be there.
var restarts = benchmark{id: "P8", measure: func(ctx context.Context, b *bank) ([]figure, error) {
	if err := b.fill(ctx, b.Transfers); err != nil {
		return nil, err
	}
	n := b.nodes[0]
	if err := n.stop(); err != nil {
		return nil, err
	}
	stopped, err := b.restart(ctx, n)
	if err != nil {
		return nil, err
	}
	before, err := n.height(ctx)
	if err != nil {
		return nil, err
	}
	end := unrest(ctx, b.batched())
	pause(ctx, 3*time.Second)
	n.kill()
	acknowledged := end()
	killed, err := b.restart(ctx, n)
	if err != nil {
		return nil, err
	}
	return []figure{
		{what: "start until the first write, after a stop", value: stopped.Seconds(), unit: "s", atMost: 2},
		{what: "start until the first write, after kill -9 under load", value: killed.Seconds(), unit: "s", atMost: 5},
	}, n.reaches(ctx, before+acknowledged)
}}

func (b *bank) restart(ctx context.Context, n *node) (time.Duration, error) {
	began := time.Now()
	if err := b.start(n); err != nil {
		return 0, err
	}
	err := b.firstWrite(ctx, n)
	return time.Since(began), err
}
