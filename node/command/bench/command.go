package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"
)

// Command is `coffer bench`: the program measures itself, or a running server. Its flags and
// its report are a promise to the scripts of operators. A flag that is zero takes its default.
type Command struct {
	Only          []string      `placeholder:"ID" help:"Benchmarks to run: full-ledger, transfers, latency, reads, batches, growth, backup, start or verification. The ids in the report's first column work too. Default all."`
	URL           string        `name:"url" placeholder:"URL" help:"Measure the running node at this URL, instead of starting a temporary node."`
	Dir           string        `placeholder:"DIR" help:"Where temporary directories go."`
	Keep          bool          `help:"Leave the temporary directory behind."`
	JSON          bool          `name:"json" help:"Print the report as JSON."`
	Users         int           `help:"Number of users who own the test wallets." default:"4"`
	Wallets       int           `help:"Number of wallets in the benchmarks transfers, batches and reads." default:"10000"`
	GrowthWallets int           `help:"Number of wallets in the benchmark growth." default:"100000"`
	Growth        int64         `help:"Transfers that the benchmark growth loads. The benchmark full-ledger loads a twentieth as many postings." default:"10000000"`
	Load          int64         `help:"Minimum number of transfers on disk for the benchmarks verification and start." default:"1000000"`
	Clients       int           `help:"Number of connections in the benchmarks transfers and reads." default:"64"`
	BatchClients  int           `help:"Number of concurrent batch requests." default:"4"`
	Duration      time.Duration `help:"How long the benchmarks transfers and reads run, each." default:"20s"`
	BatchDuration time.Duration `help:"How long the benchmark batches runs." default:"60s"`
	State         int64         `name:"state" placeholder:"BYTES" help:"For the benchmark rejoin: bytes of data that a node must catch up on." default:"268435456"`
	NoPostgres    bool          `name:"no-postgres" help:"Do not measure PostgreSQL even if it is installed."`
	Nodes         int           `placeholder:"N" help:"Measure a cluster of N nodes on this machine instead of a single node, with the benchmarks cluster-transfers, cluster-batches, backup, failover and rejoin."`
}

// Run prints the report. Rows that were finished are printed also when one fails or ctx
// ends, and no process is left running. A missed target is no error.
func (c *Command) Run(ctx context.Context) error {
	program, err := os.Executable()
	if err != nil {
		return fmt.Errorf("find this program: %w", err)
	}
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1)) // see Main
	return c.run(ctx, program, os.Stdout)
}

func (c Command) run(ctx context.Context, program string, out io.Writer) (err error) {
	c.setDefaults()
	chosen, err := c.chosen()
	if err := errors.Join(err, c.check()); err != nil {
		return fmt.Errorf("bench options: %w", err)
	}
	s := session{Command: c, program: program, report: report{Started: time.Now().UTC(), Settings: c.settings(), Rows: []row{}}}
	if s.dir, err = makeDir(c.Dir); err != nil {
		return fmt.Errorf("make bench directory: %w", err)
	}
	defer func() {
		if c.Keep {
			fmt.Fprintln(os.Stderr, "kept", s.dir)
			return
		}
		err = errors.Join(err, os.RemoveAll(s.dir))
	}()
	if s.report.Machine, err = describeMachine(s.dir); err != nil {
		return err
	}
	failed := s.measureAll(ctx, chosen)
	s.report.Machine.PulseAfter, err = takePulse(s.dir)
	return errors.Join(failed, err, s.report.write(out, c.JSON))
}

// What the targets of the report are for.
const (
	targetBatchDuration = time.Minute
	targetTransfers     = 10_000_000
	targetWallets       = 100_000
	targetNodes         = 3
)

func (c *Command) setDefaults() {
	c.Users, c.Wallets, c.GrowthWallets = cmp.Or(c.Users, owners), cmp.Or(c.Wallets, 10_000), cmp.Or(c.GrowthWallets, targetWallets)
	c.Growth, c.Load, c.State = cmp.Or(c.Growth, targetTransfers), cmp.Or(c.Load, 1_000_000), cmp.Or(c.State, 256<<20)
	c.Clients, c.BatchClients = cmp.Or(c.Clients, 64), cmp.Or(c.BatchClients, 4)
	c.Duration, c.BatchDuration = cmp.Or(c.Duration, 20*time.Second), cmp.Or(c.BatchDuration, targetBatchDuration)
}

// check reports every mistake at once.
func (c *Command) check() error {
	var mistakes []error
	refuse := func(wrong bool, text string) {
		if wrong {
			mistakes = append(mistakes, errors.New(text))
		}
	}
	refuse(c.Users < 2, "--users must be at least 2")
	refuse(min(c.Wallets, c.GrowthWallets) < c.Users, "--wallets and --growth-wallets must be at least --users")
	refuse(min(c.Clients, c.BatchClients) < 1, "--clients and --batch-clients must be at least 1")
	refuse(min(c.Duration, c.BatchDuration) < 0, "--duration and --batch-duration must not be negative")
	refuse(min(c.Growth, c.Load, c.State) < 1, "--growth, --load and --state must be at least 1")
	refuse(c.Nodes < 0 || c.Nodes == 2 || c.Nodes > 7, "--nodes must be 1, or from 3 to 7")
	refuse(c.Nodes > 1 && c.URL != "", "--nodes starts a temporary cluster, so it cannot be combined with --url")
	if c.URL != "" {
		_, err := addressOf(c.URL)
		mistakes = append(mistakes, err)
	}
	return errors.Join(mistakes...)
}

// chosen are the benchmarks that --only names, in the order in which they run.
func (c *Command) chosen() ([]reported, error) {
	all := ofOneNode
	if c.Nodes > 1 {
		all = ofACluster
	}
	for _, id := range c.Only {
		if !slices.ContainsFunc(all, func(b reported) bool { return b.isCalled(id) }) {
			return nil, fmt.Errorf("no benchmark %q for this number of nodes; one node has %s, three have %s", id, idsOf(ofOneNode), idsOf(ofACluster))
		}
	}
	return slices.DeleteFunc(slices.Clone(all), func(b reported) bool {
		return len(c.Only) > 0 && !b.isAmong(c.Only)
	}), nil
}

func idsOf(all []reported) string {
	var ids []string
	for _, b := range all {
		ids = append(ids, b.name())
	}
	return strings.Join(ids, ", ")
}

// settings lists the choices that figures depend on.
func (c *Command) settings() []setting {
	all := []setting{
		{"server", cmp.Or(c.URL, fmt.Sprintf("own nodes, %d on this machine: dev", max(1, c.Nodes)))},
		{"users, wallets", fmt.Sprintf("%d, %s (growth: %s)", c.Users, whole(float64(c.Wallets)), whole(float64(c.GrowthWallets)))},
		{"clients", fmt.Sprintf("%d single, %d with batches of %d", c.Clients, c.BatchClients, batchRows)},
		{"durations", fmt.Sprintf("%v (batches %v) after %v of warm-up", c.Duration, c.BatchDuration, min(warmUp, c.Duration))},
	}
	if c.Nodes > 1 {
		all = append(all, setting{"cluster", fmt.Sprintf("%d times failover, rejoin with %s of state", failovers, binarySize(float64(c.State)))})
	}
	if c.URL == "" {
		all = append(all, setting{"environment", strings.Join(unlimited, " ")})
	}
	return all
}

// makeDir makes the directory of a run below parent, or else on a disk.
func makeDir(parent string) (string, error) {
	parent, err := filepath.Abs(cmp.Or(parent, onDisk()))
	if err != nil {
		return "", err
	}
	return os.MkdirTemp(parent, "coffer-bench-")
}
