//go:build measure

package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime"
	"slices"
	"syscall"
	"time"

	"github.com/alecthomas/kong"
)

// Validate is called by kong.
func (o options) Validate() error {
	if min(o.Pairs, o.Clients, o.Kills) < 1 || o.Duration <= 0 {
		return errors.New("--pairs, --clients, --kills and --duration must be above zero")
	}
	return nil
}

// errSkipped marks a benchmark that this system does not allow. The report gives the reason, and the run goes on.
var errSkipped = errors.New("skipped")

// benchmarks stand in the order in which they run.
var benchmarks = []benchmark{
	fullAgainstEmpty, transfers, floor, postgres, latency, reads, batches, growth, backups, restarts, verification, snapshots, webhooks, votes, masks, console, authorizations, escrows, texts, checkpoints,
	postings, history, monthEnd, transferCosts, postingCosts, tenMonths, pages, reconciliation, busyReconciliation, dailyPages, offsite, builders, screening, bankDay, achFiles, warehouse, riskModels, wholeAudit, tenTimesAsFull,
	fullOperations, coldState,
	clusterFullLedger, clusterTransfers, clusterBatches, clusterTransferCosts, clusterPostingCosts, failover, rejoin, rescreening, webhookOutage, webhookBacklog,
}

// Main is the command line of `make bench`.
func Main() {
	serveFloor()
	// One processor is enough for the generator and keeps the scheduler of a
	// second one from spinning on the core that the program needs.
	runtime.GOMAXPROCS(1)
	var o options
	parsed := kong.Parse(&o, kong.Name("bench"), kong.Description("Measure builds of coffer."))
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := o.run(ctx, os.Stdout)
	stop()
	parsed.FatalIfErrorf(err)
}

func (o options) run(ctx context.Context, w io.Writer) error {
	if o.Dir == "" {
		o.Dir = onDisk()
	}
	if o.Bursts > 0 {
		return o.compareInBursts(ctx, w)
	}
	chosen, err := o.chosen()
	if err != nil {
		return err
	}
	if err := o.describe(w); err != nil {
		return err
	}
	if o.Against != "" {
		return o.compare(ctx, chosen, w)
	}
	var failures []error
	for _, b := range chosen {
		if ctx.Err() != nil {
			break
		}
		figures, err := o.measure(ctx, b, o.Program)
		if errors.Is(err, errSkipped) {
			_, _ = fmt.Fprintf(w, "%-9s %v\n", b.id, err)
			continue
		}
		if err != nil {
			failures = append(failures, fmt.Errorf("%s: %w", b.id, err))
			continue
		}
		for _, f := range figures {
			fmt.Fprintln(w, f.line(b.id))
		}
	}
	return errors.Join(failures...)
}

// chosen are the benchmarks that the options name.
func (o options) chosen() ([]benchmark, error) {
	for _, id := range o.Only {
		if !slices.ContainsFunc(benchmarks, func(b benchmark) bool { return b.isCalled(id) }) {
			return nil, fmt.Errorf("there is no benchmark %q, only %s", id, namesOf(benchmarks))
		}
	}
	return slices.DeleteFunc(slices.Clone(benchmarks), func(b benchmark) bool {
		if len(o.Only) == 0 {
			return o.Nodes > 0 && !b.cluster
		}
		return !b.isAmong(o.Only)
	}), nil
}

// measure runs one benchmark on new nodes of a program and leaves nothing behind.
func (o options) measure(ctx context.Context, b benchmark, program string) (figures []figure, err error) {
	fmt.Fprintf(os.Stderr, "%s %s (%s): %s\n", time.Now().Format(time.TimeOnly), b.name(), b.id, program)
	dir, err := os.MkdirTemp(o.Dir, "coffer-bench-")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	ledger := &bank{options: o, cluster: cluster{program: program, dir: dir, environment: b.environment, served: b.served}}
	defer ledger.kill()
	nodes := 1
	if b.cluster {
		nodes = cmp.Or(o.Nodes, 3)
	}
	if err := ledger.found(ctx, nodes); err != nil {
		return nil, err
	}
	if !b.empty {
		if err := ledger.open(ctx, o.Wallets); err != nil {
			return nil, err
		}
	}
	if figures, err = b.measure(ctx, ledger); err != nil || !o.Verify {
		return figures, err
	}
	return figures, ledger.verify(ctx)
}
