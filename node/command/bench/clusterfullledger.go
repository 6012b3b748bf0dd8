//go:build measure

package bench

import (
	"context"
	"errors"
	"fmt"
	"slices"
)

// clusterFullLedger is the load of full-ledger on three nodes of this machine, under `coffer serve` with TLS and default flags.
// The clients are at the leader. The nodes share the machine's cores and its disk, so the processor times say more about three
// machines than the rates do.
var clusterFullLedger = benchmark{id: "cluster-full-ledger", verb: "ledger", cluster: true, empty: true, served: true, measure: measureClusterLedger}

func measureClusterLedger(ctx context.Context, b *bank) ([]figure, error) {
	ctx, cancel := context.WithCancel(ctx) // This ends the watch on the leader's memory.
	defer cancel()
	l, err := b.openFullLedger(ctx, b.fullSize()) // The first node has founded the cluster, so it leads.
	if err != nil {
		return nil, err
	}
	singles, err := l.clusterCosts(ctx, "single postings", &l.singles, func() error { return l.sendSingles(ctx, l.size.postings/10, "") })
	if err != nil {
		return nil, err
	}
	batches, err := l.clusterCosts(ctx, "postings in batches", &l.batches, func() error { return l.sendBatches(ctx, &l.batches, l.size.postings/5, "") })
	return slices.Concat(singles, batches), err
}

// clusterCosts returns the figures of the postings that send adds to w.
func (l *fullLedger) clusterCosts(ctx context.Context, what string, w *work, send func() error) ([]figure, error) {
	if err := l.awaitFollowers(ctx); err != nil {
		return nil, err
	}
	before := l.processorSeconds()
	if err := send(); err != nil {
		return nil, err
	}
	if err := l.awaitFollowers(ctx); err != nil {
		return nil, err
	}
	ofFollower := (l.processorSeconds() - before - w.processorSeconds) / float64(max(len(l.nodes)-1, 1))
	return []figure{
		w.figure(what + ", full ledger"),
		{what: "  processor time of the leader for each", value: w.processorMicros(), unit: "us"},
		{what: "  processor time of a follower for each", value: ofFollower * 1e6 / float64(w.postings), unit: "us"},
	}, nil
}

// awaitFollowers waits until every follower has stored all postings. It fails if the first node no longer leads.
func (l *fullLedger) awaitFollowers(ctx context.Context) error {
	leader, err := l.leader(ctx)
	if err != nil {
		return err
	}
	if leader != l.nodes[0] {
		return fmt.Errorf("%s has become the leader during the load, so the processor times would be mixed up", leader.id)
	}
	height, err := leader.height(ctx)
	if err != nil {
		return err
	}
	for _, follower := range l.others(leader) {
		if err := errors.Join(follower.reaches(ctx, height), follower.flushed(ctx)); err != nil {
			return err
		}
	}
	return nil
}
