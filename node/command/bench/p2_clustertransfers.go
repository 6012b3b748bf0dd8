package bench

import "context"

// clusterTransfers is P2: the load of P1 on three nodes of this machine, with the
// clients at the leader, then spread over the nodes. Target: 2,000/s.
var clusterTransfers = benchmark{id: "P2", cluster: true, measure: func(ctx context.Context, b *bank) ([]figure, error) {
	return b.placed(ctx, "single transfers", b.singles(), 2_000)
}}

// placed runs a phase at the leader, and again at all nodes: a write to any other
// node costs one hop more.
func (b *bank) placed(ctx context.Context, what string, p phase, target float64) ([]figure, error) {
	leader, err := b.leader(ctx)
	if err != nil {
		return nil, err
	}
	p.at = []*node{leader}
	led, err := b.transfer(ctx, p)
	if err != nil {
		return nil, err
	}
	p.at = b.nodes
	spread, err := b.transfer(ctx, p)
	return append(led.rate(what+", clients at the leader", target), spread.rate(what+", clients at all nodes", target)...), err
}
