package bench

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
)

// postgres is the load of P1 against PostgreSQL doing the same job on the same
// disk right after it, at its best number of clients. Target: 3 times its rate.
// It needs initdb, pg_ctl, psql and pgbench in PATH or where distributions keep them.
var postgres = benchmark{id: "postgres", measure: func(ctx context.Context, b *bank) (figures []figure, err error) {
	if findPostgres() != nil {
		return []figure{{what: "transfers as a multiple of PostgreSQL's", note: "not installed"}}, nil
	}
	ours, err := b.transfer(ctx, b.singles())
	if err != nil {
		return nil, err
	}
	p, err := startPostgres(ctx, b.Dir)
	defer func() { err = errors.Join(err, p.stop()) }()
	if err != nil {
		return nil, err
	}
	runs, err := p.transfer(ctx, b.Wallets)
	if err != nil {
		return nil, err
	}
	best := fastest(runs)
	note := fmt.Sprintf("PostgreSQL with %d clients: %s/s", best.Clients, number(best.PerSecond))
	return []figure{{what: "transfers as a multiple of PostgreSQL's", value: ours.perSecond / best.PerSecond, unit: "x", atLeast: postgresTarget, note: note}}, nil
}}

// postgresTarget holds on a disk that syncs in 0.2 ms. There a sync costs PostgreSQL little, and Coffer gains least from sharing one.
const postgresTarget = 3

// findPostgres puts the programs of PostgreSQL into PATH, and fails if they are not installed.
func findPostgres() error {
	installed, _ := filepath.Glob("/usr/lib/postgresql/*/bin") // the pattern is well formed
	if err := os.Setenv("PATH", strings.Join(append(installed, os.Getenv("PATH")), string(filepath.ListSeparator))); err != nil {
		return err
	}
	_, err := exec.LookPath("initdb")
	return err
}

// tuned are the settings of a server that loses no commit. What is not named has
// its default, full_page_writes included.
const tuned = "-c fsync=on -c synchronous_commit=on -c shared_buffers=256MB -c max_wal_size=8GB -c checkpoint_timeout=30min -c listen_addresses="

var (
	//go:embed postgres/schema.sql
	schemaSQL string
	//go:embed postgres/transfer.sql
	transferSQL string
	//go:embed postgres/workload.sql
	workloadSQL string
	//go:embed postgres/check.sql
	checkSQL string
)

// server is a temporary PostgreSQL that only we reach, through a socket in its directory.
type server struct{ dir string }

// startPostgres makes an empty server. It is returned with an error too, so that
// stop removes what is there.
func startPostgres(ctx context.Context, parent string) (s server, err error) {
	parent, err = filepath.Abs(parent)
	if err != nil {
		return s, err
	}
	if s.dir, err = s.run(ctx, "", "mktemp", "-d", filepath.Join(parent, "coffer-bench-postgres-XXXXXX")); err != nil {
		return s, err
	}
	if _, err := s.run(ctx, "", "initdb", "-D", s.dir+"/data", "-U", "bench", "-A", "trust", "-E", "UTF8", "--no-locale", "--no-sync"); err != nil {
		return s, err
	}
	_, err = s.run(ctx, "", "pg_ctl", "start", "-w", "-D", s.dir+"/data", "-l", s.dir+"/log", "-o", tuned+" -k "+s.dir)
	return s, err
}

// stop ends the server without ceremony and removes its files.
func (s server) stop() error {
	if s.dir == "" {
		return nil
	}
	_, err := s.run(context.Background(), "", "pg_ctl", "stop", "-m", "immediate", "-D", s.dir+"/data")
	return errors.Join(err, os.RemoveAll(s.dir))
}

// transfer runs 1, 16 and 64 clients, each for five seconds.
func (s server) transfer(ctx context.Context, wallets int) (runs []peerRun, err error) {
	psql := []string{"-h", s.dir, "-U", "bench", "-d", "postgres", "-qtAX", "-v", "ON_ERROR_STOP=1", "-v", "wallets=" + strconv.Itoa(wallets), "-f", "-"}
	if _, err := s.run(ctx, schemaSQL+transferSQL, "psql", psql...); err != nil {
		return nil, err
	}
	for _, clients := range []int{1, 16, 64} {
		logs := filepath.Join(s.dir, "latency-"+strconv.Itoa(clients))
		output, err := s.run(ctx, workloadSQL, "pgbench", "-h", s.dir, "-U", "bench", "-n", "-M", "prepared", "-c", strconv.Itoa(clients), "-j", "1",
			"-T", "5", "-l", "--log-prefix="+logs, "-D", "wallets="+strconv.Itoa(wallets), "-f", "-", "postgres")
		if err != nil {
			return nil, err
		}
		_, after, _ := strings.Cut(output, "\ntps = ")
		text, _, _ := strings.Cut(after, " ")
		rate, err := strconv.ParseFloat(text, 64)
		if err != nil {
			return nil, fmt.Errorf("read the rate of pgbench: %w: %s", err, output)
		}
		latencies, err := readLatencies(logs)
		if err != nil {
			return nil, err
		}
		runs = append(runs, peerRun{clients, rate, latencies})
	}
	complete, err := s.run(ctx, checkSQL, "psql", psql...)
	if err == nil && complete != "t" {
		err = errors.New("PostgreSQL did not do the whole job: check.sql is not true")
	}
	return runs, err
}

// run executes a program to its end, not as root, which PostgreSQL refuses.
func (s server) run(ctx context.Context, input, program string, arguments ...string) (string, error) {
	path, err := exec.LookPath(program)
	if err != nil {
		return "", err
	}
	line := append([]string{path}, arguments...)
	if os.Geteuid() == 0 {
		line = append([]string{"runuser", "-u", "postgres", "--"}, line...)
	}
	command := exec.CommandContext(ctx, line[0], line[1:]...)
	command.Dir, command.Stdin = s.dir, strings.NewReader(input)
	var problem strings.Builder
	command.Stderr = &problem
	output, err := command.Output()
	if err != nil {
		return "", fmt.Errorf("%s: %w: %.1000s", program, err, &problem)
	}
	return strings.TrimSpace(string(output)), nil
}
