package bench

import (
	"context"
	"fmt"
	"math"
	"strings"
	"time"
)

// reported is a benchmark as `coffer bench` runs and reports it.
type reported struct {
	benchmark
	// subjects name the figures that have a target, in their order. Scripts find rows by them.
	subjects []string
	// size gives the benchmark those flags that it does not share with all; may be nil.
	size func(*Command, *bank)
	// unlike says why a run is not the one that the target is for, and "" if it is; may be nil.
	unlike func(*Command) string
	// ownNodeOnly stands in the report when the server is not ours; nil if any server will do.
	ownNodeOnly *skip
}

// skip is a row that was not measured, and why.
type skip struct{ subject, reason string }

func (s skip) row(id string) row {
	return row{ID: id, Subject: s.subject, Verdict: skipped, Notes: []string{s.reason}}
}

// The benchmarks of `coffer bench`, in the order in which they run.
var (
	ofOneNode = []reported{
		{
			benchmark: fullAgainstEmpty, size: func(c *Command, b *bank) { b.Transfers = c.Growth }, unlike: smallLedger,
			subjects: []string{
				"a bank's single postings, processor time, full against empty", "a bank's single postings, bytes written, full against empty",
				"a bank's batches, processor time, full against empty", "a bank's batches, bytes written, full against empty",
				"slowest batch against the median", "anonymous memory, highest",
			},
			ownNodeOnly: &skip{"a bank's postings on a full ledger", "it takes two nodes of our own"},
		},
		{benchmark: transfers, subjects: []string{"single transfers, durable"}},
		{benchmark: latency, subjects: []string{"latency of one transfer, one client"}},
		{benchmark: reads, subjects: []string{"reads of a balance", "reads of a transaction"}},
		{benchmark: batches, subjects: []string{fmt.Sprint("transfers in batches of ", batchRows)}, unlike: shortBatches},
		{
			benchmark: growth, size: grown, unlike: littleGrowth,
			subjects: []string{"single transfers, full against empty", "batched transfers, full against empty", "anonymous memory, highest"},
		},
		hotBackups,
		{
			benchmark: restarts, subjects: []string{"start after a clean stop", "start after kill -9 under load"}, unlike: smallRestart,
			size:        func(c *Command, b *bank) { b.Transfers = c.restartTransfers() },
			ownNodeOnly: &skip{"start until the first durable write", "the server is not ours to stop"},
		},
		{
			benchmark: verification, subjects: []string{"chain entries verified from disk"}, size: loaded,
			ownNodeOnly: &skip{"chain entries verified from disk", "the server's data directory is not ours"},
		},
	}
	ofACluster = []reported{
		hotBackups,
		{benchmark: clusterTransfers, subjects: placements("single transfers"), unlike: otherCluster},
		{benchmark: clusterBatches, subjects: placements(fmt.Sprint("batches of ", batchRows)), unlike: otherCluster},
		{
			benchmark: benchmark{id: failover.id, measure: failoverAlsoAfterQuiet},
			subjects:  []string{"writes resume after kill -9 of the leader, p99", fmt.Sprintf("the same after %v without load", quiet)},
		},
		{benchmark: rejoin, subjects: []string{"follower is back with a large state"}},
	}
	hotBackups = reported{
		benchmark: backups, size: loaded, subjects: []string{"single transfers beside hot backups, rate", "single transfers beside hot backups, p99"},
		ownNodeOnly: &skip{"single transfers beside hot backups", "the server's admin socket is not ours"},
	}
)

func placements(what string) []string {
	return []string{what + ", clients at the leader", what + ", clients spread over the nodes"}
}

// loaded sizes P6 and P9, which take a tenth of the transfers.
func loaded(c *Command, b *bank) { b.Transfers = 10 * c.Load }

func grown(c *Command, b *bank) {
	b.Transfers, b.Wallets, b.growthWallets = c.Growth, c.GrowthWallets, c.GrowthWallets
}

// restartTransfers is the size of the ledger of P8: that of P7 if both run.
func (c *Command) restartTransfers() int64 {
	if len(c.Only) == 0 || growth.isAmong(c.Only) {
		return max(c.Load, c.Growth)
	}
	return c.Load
}

func shortBatches(c *Command) string {
	return targetFor(c.BatchDuration < targetBatchDuration, targetBatchDuration.String())
}

func littleGrowth(c *Command) string {
	return targetFor(c.Growth < targetTransfers || c.GrowthWallets < targetWallets, whole(targetTransfers)+" transfers and "+whole(targetWallets)+" wallets")
}

func smallLedger(c *Command) string {
	return targetFor(c.Growth < targetTransfers, whole(targetTransfers/20)+" postings")
}

func smallRestart(c *Command) string {
	return targetFor(c.restartTransfers() < targetTransfers, whole(targetTransfers)+" transfers")
}

func otherCluster(c *Command) string {
	return targetFor(c.Nodes != targetNodes, fmt.Sprint(targetNodes, " nodes"))
}

func targetFor(differs bool, what string) string {
	if !differs {
		return ""
	}
	return "the target is for " + what
}

// quiet is longer than a connection between nodes may be idle.
const quiet = 130 * time.Second

// failoverAlsoAfterQuiet adds one round after a time without load, in which connections grow old.
func failoverAlsoAfterQuiet(ctx context.Context, b *bank) ([]figure, error) {
	often, err := failover.measure(ctx, b)
	if err != nil {
		return nil, err
	}
	pause(ctx, quiet)
	b.Kills = 1
	rested, err := failover.measure(ctx, b)
	return append(often, rested...), err
}

// rows makes a row of each figure that has a target. One without explains the row before it.
func (b reported) rows(c *Command, figures []figure) (rows []row) {
	for _, f := range figures {
		if f.atLeast == 0 && f.atMost == 0 {
			last := &rows[len(rows)-1]
			last.Notes = append(last.Notes, fmt.Sprintf("%s: %s %s; %s", strings.TrimSpace(f.what), number(f.value), f.unit, f.note))
			continue
		}
		r := rowOf(b.id, b.subjects[len(rows)], f)
		if r.Unit == inBytes && r.Figure == 0 {
			r.Verdict, r.Notes = skipped, []string{"the memory of this server cannot be read"}
		} else if math.IsNaN(f.value) {
			r.Verdict, r.Notes = skipped, []string{"this system does not tell what a process has used"}
		} else if b.unlike != nil && b.unlike(c) != "" {
			r.Verdict, r.Notes = onlyMeasured, append(r.Notes, b.unlike(c))
		}
		rows = append(rows, r)
	}
	return rows
}

func rowOf(id, subject string, f figure) row {
	if f.unit == "MiB" {
		f.unit, f.value, f.atMost = inBytes, f.value*(1<<20), f.atMost*(1<<20)
	}
	r := row{ID: id, Subject: subject, Figure: finite(f.value), Unit: f.unit, Verdict: missed}
	if r.Target = "<= " + bound(f.atMost, f.unit); f.atLeast > 0 {
		r.Target = ">= " + bound(f.atLeast, f.unit)
	}
	if f.atLeast > 0 && f.value >= f.atLeast || f.atMost > 0 && f.value <= f.atMost {
		r.Verdict = reached
	}
	if f.note != "" {
		r.Notes = []string{f.note}
	}
	for _, m := range f.phases {
		r.Measurements = append(r.Measurements, measurementOf(id+" "+subject, m))
	}
	return r
}
