package bench

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// failovers is how often `coffer bench` kills the leader before the quiet time.
const failovers = 10

// session is one run of `coffer bench`.
type session struct {
	Command
	program string
	dir     string // holds one directory for each benchmark
	report  report
}

// measureAll fills the report. A benchmark that fails gets a row that says so, and the others still run.
func (s *session) measureAll(ctx context.Context, chosen []reported) error {
	var failures []error
	for _, b := range chosen {
		fmt.Fprintf(os.Stderr, "%7.1fs  %s begins\n", time.Since(s.report.Started).Seconds(), b.id)
		rows, err := s.rowsOf(ctx, b)
		s.report.Rows = append(s.report.Rows, rows...)
		if ctx.Err() != nil {
			return errors.Join(append(failures, fmt.Errorf("bench interrupted: %w", context.Cause(ctx)))...)
		}
		if err != nil {
			s.report.Rows = append(s.report.Rows, row{ID: b.id, Subject: "failed", Verdict: failed, Notes: []string{err.Error()}})
			failures = append(failures, fmt.Errorf("%s: %w", b.id, err))
		}
	}
	return errors.Join(failures...)
}

func (s *session) rowsOf(ctx context.Context, b reported) ([]row, error) {
	if s.URL != "" && b.ownNodeOnly != nil {
		return []row{b.ownNodeOnly.row(b.id)}, nil
	}
	figures, err := s.measure(ctx, b)
	if err != nil {
		return nil, err
	}
	rows := b.rows(&s.Command, figures)
	if b.id != transfers.id {
		return rows, nil
	}
	s.report.Peer = s.measurePeer(ctx)
	return append(rows, s.report.Peer.ratio(rows[0])), nil
}

// measure runs one benchmark on new nodes, or with new customers of the server at the URL.
func (s *session) measure(ctx context.Context, b reported) (figures []figure, err error) {
	ledger := &bank{
		options: options{Duration: s.Duration, Clients: s.Clients, Wallets: s.Wallets, State: s.State, Kills: failovers},
		cluster: cluster{program: s.program, dir: filepath.Join(s.dir, b.id), environment: b.environment, served: b.served},
		sizes:   sizes{users: s.Users, batchClients: s.BatchClients, batchDuration: s.BatchDuration},
	}
	if b.size != nil {
		b.size(&s.Command, ledger)
	}
	if err := os.Mkdir(ledger.dir, 0o700); err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, s.leave(ledger)) }()
	if s.URL == "" {
		err = ledger.found(ctx, max(1, s.Nodes))
	} else {
		err = ledger.visit(s.URL)
	}
	if err == nil && !b.empty {
		err = ledger.open(ctx, ledger.Wallets)
	}
	if err != nil {
		return nil, err
	}
	return b.measure(ctx, ledger)
}

// leave ends the nodes of a benchmark. Those whose files are kept stop in good order.
func (s *session) leave(ledger *bank) (err error) {
	if !s.Keep {
		ledger.kill()
		return os.RemoveAll(ledger.dir)
	}
	for _, n := range ledger.nodes {
		if n.running == nil {
			continue
		}
		select {
		case <-n.running.exited:
		default:
			err = errors.Join(err, n.stop())
		}
	}
	return err
}

// visit makes a server that runs already the one node of the bank. The customers get
// addresses that no run before has used.
func (b *bank) visit(server string) error {
	address, err := addressOf(server)
	b.nodes, b.mailSuffix = []*node{{id: server, address: address}}, "-"+strings.ToLower(rand.Text())
	return err
}

// addressOf makes host:port of http://host:port.
func addressOf(server string) (string, error) {
	u, err := url.Parse(server)
	if err != nil || u.Scheme != "http" || u.Hostname() == "" || u.Path != "" && u.Path != "/" {
		return "", errors.New("url is not of the form http://host:port")
	}
	if u.Port() == "" {
		return net.JoinHostPort(u.Hostname(), "80"), nil
	}
	return u.Host, nil
}
