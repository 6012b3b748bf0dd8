// Package bench measures builds of coffer. It starts them as real processes,
// loads them over HTTP like any client, and prints each figure beside its target.
//
// Each benchmark is one file: what it measures, with which settings, and what
// must be reached. Each starts with an empty ledger on nodes of its own. The load
// generator shares the machine with them, so it sends ready-made bytes and costs a
// few microseconds a request.
//
// Main runs all of them for developers. Command is `coffer bench`, which runs some of them
// on the program itself and has a report of its own.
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

// options are the command line. The defaults are what the targets are for.
type options struct {
	Only      []string      `placeholder:"ID" help:"Benchmarks to run, by name or code, such as postings,batches. Default all."`
	Program   string        `placeholder:"FILE" default:"bin/coffer" type:"existingfile" help:"Build to measure."`
	Against   string        `placeholder:"FILE" type:"existingfile" help:"Another build: both take turns, and the ratios of their medians are printed."`
	Pairs     int           `default:"3" help:"How many turns each of the two takes."`
	Bursts    int           `placeholder:"N" help:"With --against: each pair runs side by side, and takes N bursts of 150 ms in turns. --only then names postings, transfers, batches, bank-batches, full-postings, full-batches, full-balances, holds, charges, cluster, forwarded or lone."`
	Nodes     int           `placeholder:"N" help:"Run only the benchmarks of a cluster, with so many nodes on this machine. Those of a cluster take 3 otherwise."`
	Duration  time.Duration `default:"20s" help:"Of a timed phase; P3 takes three times as long."`
	Clients   int           `default:"64" help:"Connections with one request each under way; batches take 4."`
	Wallets   int           `default:"10000" help:"Wallets, of 4 owners."`
	Transfers int64         `default:"10000000" help:"Transfers on disk for P7, P8, P37 and P44; P36 and P43 take a twentieth; P6, P9, P21, P23, P24, P30, P32, P40, P42 and each month of P29 take a tenth, P16 a hundredth as contracts, P30, P32 and P34 as customers, and P35 as lines."`
	State     int64         `default:"1073741824" help:"Bytes of state that a follower lacks when it joins again."`
	Kills     int           `default:"10" help:"How often the leader is killed, and the node of P43."`
	Lists     []string      `placeholder:"DIR" type:"existingdir" help:"Folders with the files of one sanctions list each, for P33 and P34. Default a made-up list."`
	Verify    bool          `help:"After each benchmark, kill its nodes and run coffer verify on their files."`
	Dir       string        `placeholder:"DIR" type:"existingdir" help:"Where temporary files go. Default the system's directory, or the working one if that is in memory."`
}

// Validate is called by kong.
func (o options) Validate() error {
	if min(o.Pairs, o.Clients, o.Kills) < 1 || o.Duration <= 0 {
		return errors.New("--pairs, --clients, --kills and --duration must be above zero")
	}
	return nil
}

// benchmark is one row of the table of targets, in a file of its own.
type benchmark struct {
	id      string
	cluster bool   // it takes several nodes
	empty   bool   // its ledger begins without wallets
	served  bool   // its node runs under `serve`, with TLS
	verb    string // of the program that it needs and an earlier release lacks; may be empty
	// environment of its nodes beside that of all.
	environment []string
	measure     func(context.Context, *bank) ([]figure, error)
}

// errSkipped marks a benchmark that this system does not allow. The report gives the reason, and the run goes on.
var errSkipped = errors.New("skipped")

// benchmarks stand in the order in which they run.
var benchmarks = []benchmark{
	fullAgainstEmpty, transfers, floor, postgres, latency, reads, batches, growth, backups, restarts, verification, snapshots, webhooks, votes, masks, console, authorizations, escrows, texts, checkpoints,
	postings, history, monthEnd, transferCosts, postingCosts, tenMonths, pages, reconciliation, busyReconciliation, offsite, builders, screening, bankDay, achFiles, warehouse, riskModels, wholeAudit, tenTimesAsFull,
	fullOperations, coldState,
	clusterTransfers, clusterBatches, clusterTransferCosts, clusterPostingCosts, failover, rejoin, rescreening, webhookOutage, webhookBacklog,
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

// onDisk is the system's directory for temporary files, or the working one if that is in memory.
func onDisk() string {
	if filesystemOf(os.TempDir()) == "tmpfs" {
		return "."
	}
	return os.TempDir()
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
