//go:build measure

package bench

import (
	"context"
	"fmt"
	"slices"
	"time"
)

// coldState is P44: what a request reads from the disk when none of state.db is in memory. One ledger of
// 200,000 accounts is measured after one day of a million postings, and again after ten such days. Target: a
// posting then reads at most one filter more for each sorted run that its history has gained.
var coldState = benchmark{
	id: "P44", verb: "ledger", empty: true, served: true, measure: measureColdState,
	environment: []string{"COFFER_SCRUB_INTERVAL=8760h"}, // The node starts only once, so no scrub reads beside the requests.
}

const (
	coldDays = 10
	// gainedLevels is for ten times the rows, since a merge of store/runs makes a run 3.5 times as large.
	gainedLevels = 2
	// runsPerLevel is one less than a merge takes.
	runsPerLevel = 3
	// filterKiB includes the branch page that leads to the filter.
	filterKiB = 8 + 4
)

func measureColdState(ctx context.Context, b *bank) ([]figure, error) {
	ctx, cancel := context.WithCancel(ctx) // This ends the watch on the node's memory.
	defer cancel()
	// A system that cannot evict says so before the long filling.
	if err := b.nodes[0].evictState(ctx); err != nil {
		return nil, err
	}
	var dates []string // They are fixed now, since the run may pass midnight.
	for day := range coldDays + 1 {
		dates = append(dates, daysAgo(coldDays-day))
	}
	size := ledgerSize{accounts: b.fullSize().accounts, measuredDays: len(dates)}
	l, err := b.openFullLedger(ctx, size)
	if err != nil {
		return nil, err
	}
	short, err := l.growAndMeasureCold(ctx, dates[:1], dates[1])
	if err != nil {
		return nil, err
	}
	long, err := l.growAndMeasureCold(ctx, dates[1:coldDays], dates[coldDays])
	if err != nil {
		return nil, err
	}
	return slices.Concat(short.figures(), long.figures(), []figure{
		readsGained("a single posting", short.single, long.single),
		readsGained("a posting in a batch", short.batched, long.batched),
	}), nil
}

func readsGained(what string, short, long coldReads) figure {
	return figure{
		what: what + ", more read at tenfold history", value: (long.request.bytes - short.request.bytes) / (1 << 10), unit: "KiB",
		atMost: gainedLevels * runsPerLevel * filterKiB, note: fmt.Sprintf("%+.1f reads", long.request.count-short.request.count),
	}
}

// coldLedger is what P44 finds at one length of history.
type coldLedger struct {
	postings                            int
	stateBytes                          int64
	balance, statement, single, batched coldReads
	idle                                diskReads // in one second
}

// growAndMeasureCold books some more days. It then asks for statements of the last of them, which are equally
// long whatever came before, and sends postings of the next date.
func (l *fullLedger) growAndMeasureCold(ctx context.Context, dates []string, next string) (c coldLedger, err error) {
	for _, date := range dates {
		if err := l.sendBatches(ctx, &l.filling, int(l.Transfers/coldDays), date); err != nil {
			return c, err
		}
	}
	n := l.nodes[0]
	seconds := max(1, int(l.Duration/time.Second))
	for _, kind := range []struct {
		reads    *coldReads
		phase    phase
		requests int
	}{
		{&c.balance, l.readsOf("", `"balance":`), 10 * seconds},
		{&c.statement, l.readsOf("/statement?from="+dates[len(dates)-1], `"closing":`), 10 * seconds},
		{&c.single, l.singlesOn(next), 3 * seconds},
		{&c.batched, l.batchesOn(next), max(1, seconds/2)},
	} {
		*kind.reads, err = n.sendCold(ctx, kind.phase, kind.requests)
		if err != nil {
			return c, err
		}
	}
	if c.statement.request.bytes == 0 {
		return c, fmt.Errorf("%w: the system counts no disk reads on the file system of --dir", errSkipped)
	}
	c.postings = l.filling.postings
	c.stateBytes = n.stateBytes(ctx, 0)
	if err := n.evictState(ctx); err != nil {
		return c, err
	}
	err = c.idle.addDuring(n.pid(), 1, func() error {
		pause(ctx, time.Second)
		return ctx.Err()
	})
	return c, err
}

func (c coldLedger) figures() []figure {
	return slices.Concat(
		[]figure{{what: "state.db at " + whole(float64(c.postings)) + " postings", value: float64(c.stateBytes) / (1 << 20), unit: "MiB"}},
		c.balance.request.figures("a balance"),
		c.statement.request.figures("a statement of one day"),
		c.single.request.figures("a single posting"),
		c.single.flush.figures("its flush and merges"),
		c.batched.request.figures("a posting in a batch"),
		c.batched.flush.figures("its share of the flush and merges"),
		c.idle.figures("a second without requests"),
	)
}
