//go:build measure

package bench

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"
)

// offsite is P31: what an offsite store in a directory costs the load of P1, how fast its log is
// replayed, how much memory a backlog takes, and how long the promotion of a standby takes.
// Targets: 0.95 of the rate, a replay 1.5 times as fast as the clients wrote, and no growth of memory.
var offsite = benchmark{id: "P31", measure: func(ctx context.Context, b *bank) (figures []figure, err error) {
	s := &shipping{bank: b, node: b.nodes[0], dir: filepath.Join(b.dir, "store")}
	for _, step := range []func(context.Context) ([]figure, error){s.begin, s.cost, s.backlog, s.promote} {
		found, err := step(ctx)
		if err != nil {
			return figures, err
		}
		figures = append(figures, found...)
	}
	return figures, nil
}}

// shipping is the node of P31 and its store.
type shipping struct {
	*bank
	node *node
	dir  string
}

func (s *shipping) url() string { return "file://" + filepath.ToSlash(s.dir) }

// restartWith starts the node anew with these flags.
func (s *shipping) restartWith(ctx context.Context, flags ...string) error {
	err := s.node.stop()
	if err != nil {
		return err
	}
	s.node.flags = flags
	_, err = s.restart(ctx, s.node)
	return err
}

func (s *shipping) begin(ctx context.Context) ([]figure, error) {
	secrets := filepath.Join(s.node.dir, "secrets")
	s.environment = append(slices.Clone(s.environment),
		"VEILNETX_SALT_FILE="+filepath.Join(secrets, "chain.salt"), "COFFER_DATA_KEY_FILE="+filepath.Join(secrets, "data.key"))
	err := os.Mkdir(s.dir, 0o700)
	if err == nil {
		_, err = s.execute(ctx, "backup", "init", s.url())
	}
	if err == nil {
		err = s.restartWith(ctx, "--offsite", s.url())
	}
	if err != nil {
		return nil, err
	}
	return nil, s.awaitShipped(ctx)
}

// awaitShipped waits until the store can restore what the node has now.
func (s *shipping) awaitShipped(ctx context.Context) error {
	own, err := s.node.status(ctx)
	if err != nil {
		return err
	}
	return s.node.await(ctx, func(ctx context.Context) error {
		pause(ctx, 200*time.Millisecond)
		out, err := s.execute(ctx, "backup", "status", s.url(), "--json")
		var report struct{ Ranges []struct{ To string } }
		if err != nil || json.Unmarshal(out, &report) != nil || len(report.Ranges) == 0 {
			return errors.Join(err, errors.New("the store has no range"))
		}
		if indexOf(report.Ranges[len(report.Ranges)-1].To) < own.LogLast {
			return errors.New("the store is behind")
		}
		return nil
	})
}

// indexOf returns the index of an entry of the first epoch, such as 1:812, or 0.
func indexOf(entry string) (index uint64) {
	_, _ = fmt.Sscanf(entry, "1:%d", &index)
	return index
}

// loadWith measures the load of P1 on a node that was started with these flags.
func (s *shipping) loadWith(ctx context.Context, flags ...string) (measured, error) {
	err := s.restartWith(ctx, flags...)
	if err == nil && len(flags) > 0 {
		err = s.awaitShipped(ctx)
	}
	if err != nil {
		return measured{}, err
	}
	return s.transfer(ctx, s.singles())
}

// cost measures in turns, since the machine drifts. It then replays all that the clients have written.
func (s *shipping) cost(ctx context.Context) ([]figure, error) {
	modes := [][]string{nil, {"--offsite", s.url()}, {"--offsite", s.url(), "--offsite-wait"}}
	turns := []int{0, 1, 2, 2, 1, 0, 0, 1, 2, 2, 1, 0}
	var rates, processor, latency [3]float64
	var written int64
	for _, mode := range turns {
		m, err := s.loadWith(ctx, modes[mode]...)
		if err != nil {
			return nil, err
		}
		rates[mode] += m.perSecond / float64(len(turns)/len(modes))
		processor[mode] += m.server
		latency[mode] += millis(percentile(m.latencies, 50))
		written += m.acknowledged
	}
	err := s.restartWith(ctx, modes[1]...)
	if err == nil {
		err = s.awaitShipped(ctx)
	}
	if err != nil {
		return nil, err
	}
	began := time.Now()
	_, err = s.execute(ctx, "backup", "restore", s.url(), "--rehearsal", "--data-dir", filepath.Join(s.bank.dir, "rehearsal"))
	replayed := float64(written) / time.Since(began).Seconds()
	return []figure{
		{what: "single transfers while shipping, rate", value: rates[1] / rates[0], unit: "x", atLeast: 0.95, note: fmt.Sprintf("processor time %.2f x", processor[1]/processor[0])},
		{what: "the same with --offsite-wait", value: rates[2] / rates[0], unit: "x", note: fmt.Sprintf("p50 %.2f x", latency[2]/latency[0])},
		{what: "replay against the rate of the clients", value: replayed / rates[0], unit: "x", atLeast: 1.5, note: fmt.Sprintf("%s transfers, %s/s", whole(float64(written)), whole(replayed))},
	}, err
}

// keepsBacklog is the flag without which a long backlog would leave a gap, and a base would be shipped in its place.
const keepsBacklog = "--log-budget=64GiB"

// backlog compares the memory with which a fresh process ships the backlog of ten phases, and then that of one.
// In this order both find nearly the same state. They collect garbage early, since a node otherwise lets
// it grow to four times what it needs, and a short backlog ends before that.
func (s *shipping) backlog(ctx context.Context) ([]figure, error) {
	usual := s.environment
	defer func() { s.environment = usual }()
	var peaks []float64
	for _, phases := range []time.Duration{10, 1} {
		s.environment = usual
		p := s.singles()
		p.duration *= phases
		err := s.restartWith(ctx, keepsBacklog)
		if err == nil {
			_, err = s.transfer(ctx, p)
		}
		if err == nil {
			s.environment = append(slices.Clone(usual), "GOGC=25")
			err = s.restartWith(ctx, keepsBacklog, "--offsite", s.url())
		}
		if err != nil {
			return nil, err
		}
		peak, err := s.peakWhile(ctx, s.awaitShipped)
		if err != nil {
			return nil, err
		}
		peaks = append(peaks, float64(peak)/(1<<20))
	}
	note := fmt.Sprintf("%.0f MiB and %.0f MiB", peaks[0], peaks[1])
	return []figure{{what: "memory while ten times the backlog is shipped", value: finite(peaks[0] / peaks[1]), unit: "x", note: note}}, nil
}

func (s *shipping) peakWhile(ctx context.Context, work func(context.Context) error) (peak uint64, err error) {
	done := make(chan error, 1)
	go func() { done <- work(ctx) }()
	for {
		peak = max(peak, s.largestMemory())
		select {
		case err := <-done:
			return peak, err
		case <-time.After(10 * time.Millisecond):
		}
	}
}

// promote times the planned move to a standby that has caught up, from its stop to the end of the restore.
func (s *shipping) promote(ctx context.Context) ([]figure, error) {
	own, err := s.node.status(ctx)
	if err != nil {
		return nil, err
	}
	standby := filepath.Join(s.bank.dir, "standby")
	follow := s.command(ctx, "backup", "follow", s.url(), "--data-dir", standby)
	out, err := follow.StdoutPipe()
	if err == nil {
		err = follow.Start()
	}
	if err != nil {
		return nil, err
	}
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if indexOf(strings.TrimPrefix(lines.Text(), `{"at":"`)) >= own.LogLast {
			break
		}
	}
	began := time.Now()
	err = errors.Join(follow.Process.Signal(syscall.SIGTERM), follow.Wait())
	if err != nil {
		return nil, fmt.Errorf("follow: %w", err)
	}
	_, err = s.execute(ctx, "backup", "restore", s.url(), "--take-over", "--data-dir", standby)
	return []figure{{what: "promotion of a standby in a planned move", value: time.Since(began).Seconds(), unit: "s"}}, err
}
