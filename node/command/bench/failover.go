package bench

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"
)

// failover kills the leader of three nodes under the load of P1, ten times, and takes
// the time until every survivor acknowledges a new transfer. Target for the longest: 5 s.
var failover = benchmark{id: "failover", cluster: true, measure: func(ctx context.Context, b *bank) ([]figure, error) {
	var took []time.Duration
	for range b.Kills {
		one, err := b.killLeader(ctx)
		if err != nil {
			return nil, err
		}
		took = append(took, one)
	}
	slices.Sort(took)
	return []figure{{
		what: "writes resume after kill -9 of the leader, longest", value: took[len(took)-1].Seconds(), unit: "s", atMost: 5,
		note: fmt.Sprintf("of %d; p50 %.2f s", len(took), percentile(took, 50).Seconds()),
	}}, nil
}}

// killLeader is one round. Every acknowledged transfer must survive it, and the
// killed node is back when it ends.
func (b *bank) killLeader(ctx context.Context) (took time.Duration, err error) {
	leader, err := b.leader(ctx)
	if err != nil {
		return 0, err
	}
	before, err := leader.height(ctx)
	if err != nil {
		return 0, err
	}
	load := b.singles()
	load.at = b.others(leader)
	end := unrest(ctx, load)
	pause(ctx, time.Second)
	leader.kill()
	killed := time.Now()
	resumed := make(chan error)
	for _, n := range load.at {
		go func() { resumed <- b.firstWrite(ctx, n) }()
	}
	for range load.at {
		err = errors.Join(err, <-resumed)
	}
	took = time.Since(killed)
	acknowledged := end()
	if err != nil {
		return 0, err
	}
	if err := b.start(leader); err != nil {
		return 0, err
	}
	for _, n := range b.nodes {
		if err := n.reaches(ctx, before+acknowledged); err != nil {
			return 0, err
		}
	}
	return took, nil
}
