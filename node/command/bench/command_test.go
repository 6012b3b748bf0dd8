//go:build measure

package bench

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

// brief is a command line with which every step is taken, though figures mean nothing.
func brief(t *testing.T, only ...string) Command {
	dir, err := os.MkdirTemp("", "") // that of t is too long for the path of a socket
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	return Command{Only: only, Dir: dir, JSON: true, Users: 3, Wallets: 6, Clients: 2, Duration: 100 * time.Millisecond, NoPostgres: true}
}

// reportOf runs a command and reads its report as a script would.
func reportOf(t *testing.T, c Command, program string) (r report, subjects []string) {
	t.Helper()
	var out bytes.Buffer
	if err := c.run(t.Context(), program, &out); err != nil {
		t.Fatalf("%v\n%s", err, &out)
	}
	if err := json.Unmarshal(out.Bytes(), &r); err != nil {
		t.Fatal(err)
	}
	for _, row := range r.Rows {
		if row.Verdict == skipped {
			row.Subject += " (skipped)"
		}
		subjects = append(subjects, row.ID+" "+row.Subject)
	}
	return r, subjects
}

// sentNothing reports whether the first phase has ended before any client began, as it may on a busy machine.
func sentNothing(r report) bool {
	return len(r.Rows) > 0 && len(r.Rows[0].Measurements) > 0 && r.Rows[0].Measurements[0].Acknowledged == 0
}

func TestTheProgramMeasuresItselfAndARunningServer(t *testing.T) {
	program := small(t).Program
	own := brief(t, "p1")
	own.Keep = true
	r, subjects := reportOf(t, own, program)
	for sentNothing(r) && own.Duration < time.Minute {
		own.Duration *= 4
		r, subjects = reportOf(t, own, program)
	}
	if diff := cmp.Diff([]string{"P1 single transfers, durable", "P1 times PostgreSQL, same job (skipped)"}, subjects); diff != "" {
		t.Fatal(diff)
	}
	if m := r.Rows[0].Measurements; len(m) != 1 || m[0].Clients != 2 || m[0].Acknowledged == 0 {
		t.Errorf("the measurements are %+v", m)
	}

	// The kept ledger has customers already, and serves as somebody else's server.
	kept := cluster{program: program, dir: filepath.Join(r.Machine.Directory, "P1")}
	if _, err := os.Stat(filepath.Join(kept.dir, "node-1", "state.db")); err != nil {
		t.Fatal(err)
	}
	defer kept.kill()
	if err := kept.found(t.Context(), 1); err != nil {
		t.Fatal(err)
	}
	visitor := brief(t, "P5", "P8")
	visitor.URL = "http://" + kept.nodes[0].address
	_, subjects = reportOf(t, visitor, program)
	if diff := cmp.Diff([]string{"P5 latency of one transfer, one client", "P8 start until the first durable write (skipped)"}, subjects); diff != "" {
		t.Error(diff)
	}
	if left, err := os.ReadDir(visitor.Dir); err != nil || len(left) > 0 {
		t.Errorf("left behind: %v, %v", left, err)
	}
}

func TestAFailedBenchmarkIsARowAndAnError(t *testing.T) {
	c := brief(t, "P3")
	var out bytes.Buffer
	if err := c.run(t.Context(), filepath.Join(c.Dir, "no-program"), &out); err == nil || !strings.Contains(out.String(), `"verdict": "failed"`) {
		t.Errorf("%v\n%s", err, &out)
	}
}

func TestWrongFlagsAreNamed(t *testing.T) {
	for want, c := range map[string]Command{
		"--users must be at least 2":        {Users: 1},
		"must be at least --users":          {Wallets: 3},
		"--nodes must be 1, or from 3 to 7": {Nodes: 2},
		"cannot be combined with --url":     {Nodes: 3, URL: "http://127.0.0.1:1"},
		"http://host:port":                  {URL: "127.0.0.1:1"},
		`no benchmark "P2" for this number of nodes; one node has full-ledger, transfers, latency, reads, batches, growth, backup, start, verification, three have backup, cluster-transfers, cluster-batches, failover, rejoin`: {Only: []string{"P2"}},
	} {
		var out bytes.Buffer
		if err := c.run(t.Context(), "", &out); err == nil || !strings.Contains(err.Error(), want) || out.Len() > 0 {
			t.Errorf("%v, want %q", err, want)
		}
	}
}

func TestTheTableShowsEachFigureBesideItsTarget(t *testing.T) {
	load := measured{perSecond: 25_617, latencies: []time.Duration{2400 * time.Microsecond}, memory: 420 << 20}
	r := report{Peer: &peer{Name: "PostgreSQL 15", Runs: []peerRun{{1, 2_060, percentiles{P50Millis: 0.48, P99Millis: 0.9}}}}}
	r.Rows = ofOneNode[1].rows(new(Command), load.rate("", 20_000))
	r.Rows = append(r.Rows, r.Peer.ratio(r.Rows[0]),
		rowOf("P7", "memory", figure{value: 1536, unit: "MiB", atMost: 1024}), rowOf("P8", "start", figure{value: 0.345, unit: "s", atMost: 2}),
		skip{"chain", "it is not ours"}.row("P6"))
	var out strings.Builder
	if err := r.write(&out, false); err != nil {
		t.Fatal(err)
	}
	const want = `
ID    WHAT                                 FIGURE    TARGET       VERDICT  P50 MS  P99 MS  MEMORY
P1    single transfers, durable            25,617/s  >= 20,000/s  reached  2.40    2.40    420 MiB
P1    times PostgreSQL, same job           12.44 x   >= 3 x       reached
P7    memory                               1.5 GiB   <= 1 GiB     missed
P8    start                                0.345 s   <= 2 s       reached
P6    chain                                -                      skipped
peer  PostgreSQL 15, same job, clients: 1  2,060/s                         0.48    0.90

NOTES
`
	if !strings.Contains(out.String(), want) || !strings.Contains(out.String(), "P6   chain: it is not ours\n") {
		t.Error(out.String())
	}
}
