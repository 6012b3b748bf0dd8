package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// peer is PostgreSQL in the report of `coffer bench`: it does the job of P1 on the same disk.
type peer struct {
	Name     string    `json:"name"`
	Skipped  string    `json:"skipped,omitempty"` // why there are no runs
	Settings []string  `json:"settings"`
	Hash     string    `json:"hash,omitempty"` // what computes its chain
	Runs     []peerRun `json:"runs,omitempty"`
}

// peerRun is PostgreSQL with one number of clients.
type peerRun struct {
	Clients   int         `json:"clients"`
	PerSecond float64     `json:"perSecond"`
	Latency   percentiles `json:"latency"`
}

// measurePeer never fails: a peer that is absent or cannot be measured says why.
func (s *session) measurePeer(ctx context.Context) *peer {
	p := &peer{Name: "PostgreSQL", Settings: strings.Fields(strings.ReplaceAll(tuned, "-c ", ""))}
	if s.NoPostgres {
		p.Skipped = "PostgreSQL was not asked for"
	} else if err := p.measure(ctx, filepath.Dir(s.dir), s.Wallets); err != nil { // its user may not enter our directory
		p.Runs, p.Skipped = nil, "PostgreSQL could not be measured: "+err.Error()
	}
	return p
}

func (p *peer) measure(ctx context.Context, parent string, wallets int) (err error) {
	if err := findPostgres(); err != nil {
		return err
	}
	database, err := startPostgres(ctx, parent)
	defer func() { err = errors.Join(err, database.stop()) }()
	if err != nil {
		return err
	}
	version, err := os.ReadFile(filepath.Join(database.dir, "data", "PG_VERSION"))
	if err != nil {
		return err
	}
	p.Name, p.Hash = p.Name+" "+strings.TrimSpace(string(version)), "pgcrypto hmac"
	p.Runs, err = database.transfer(ctx, wallets)
	return err
}

// ratio is the row that compares the rate of P1 with the best of the peer.
func (p *peer) ratio(ours row) row {
	const subject = "times PostgreSQL, same job"
	if p.Skipped != "" {
		r := rowOf(ours.ID, subject, figure{unit: "x", atLeast: postgresTarget, note: p.Skipped})
		r.Verdict = skipped
		return r
	}
	best := fastest(p.Runs)
	return rowOf(ours.ID, subject, figure{
		value: ours.Figure / best.PerSecond, unit: "x", atLeast: postgresTarget,
		note: fmt.Sprintf("best of the peer: %s/s, clients: %d", whole(best.PerSecond), best.Clients),
	})
}

func (p *peer) note() string {
	return cmp.Or(p.Skipped, fmt.Sprintf("%s: pgbench -M prepared, %s, chain by %s", p.Name, strings.Join(p.Settings, " "), p.Hash))
}

// fastest is the best of at least one run.
func fastest(runs []peerRun) peerRun {
	return slices.MaxFunc(runs, func(a, b peerRun) int { return cmp.Compare(a.PerSecond, b.PerSecond) })
}

// readLatencies reads the logs that pgbench has written under a prefix. The third field of a
// line is the time of one transaction in microseconds.
func readLatencies(prefix string) (percentiles, error) {
	dir := filepath.Dir(prefix)
	files, err := os.ReadDir(dir)
	if err != nil {
		return percentiles{}, err
	}
	var latencies []time.Duration
	for _, file := range files {
		if !strings.HasPrefix(file.Name(), filepath.Base(prefix)+".") {
			continue
		}
		text, err := os.ReadFile(filepath.Join(dir, file.Name()))
		if err != nil {
			return percentiles{}, err
		}
		for line := range strings.Lines(string(text)) {
			var client, transaction, micros int64
			if _, err := fmt.Sscan(line, &client, &transaction, &micros); err != nil {
				return percentiles{}, fmt.Errorf("read the log of pgbench: line %q: %w", line, err)
			}
			latencies = append(latencies, time.Duration(micros)*time.Microsecond)
		}
	}
	slices.Sort(latencies)
	return percentilesOf(latencies), nil
}
