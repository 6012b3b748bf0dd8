//go:build measure

package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

// tenMonths is P29: ten past months of postings, each a tenth of --transfers, and each closed, sealed
// and archived after it was booked. Targets: before the tenth is archived, the size of state.db and the
// times for a backup and for a new node's catch-up are at most twice those before the first was.
var tenMonths = benchmark{id: "P29", verb: "archive", empty: true, measure: measureMonths, environment: []string{
	"COFFER_LOG_BUDGET=67108864", "COFFER_BACKUP_RATE=0", "COFFER_REQUEST_RETENTION=10m",
}}

const months = 10

// footprint is what the state costs at the end of a month.
type footprint struct{ mebibytes, backup, catchUp float64 }

func measureMonths(ctx context.Context, b *bank) ([]figure, error) {
	now := time.Now().UTC()
	first := time.Date(now.Year(), now.Month()-months, 1, 0, 0, 0, 0, time.UTC)
	b.environment = append(slices.Clip(b.environment), "COFFER_ARCHIVE_DIR="+filepath.Join(b.dir, "archive"))
	if err := errors.Join(os.Mkdir(filepath.Join(b.dir, "archive"), 0o700), b.openClusterPort(ctx)); err != nil {
		return nil, err
	}
	l, customers, err := b.fundedBooks(ctx, first.Format(time.DateOnly))
	var found []footprint
	for month := 0; err == nil && month < months; month++ {
		begin := first.AddDate(0, month, 0)
		if err = l.bookMonth(ctx, customers, begin); err == nil && (month == 0 || month == months-1) {
			found = append(found, footprint{})
			found[len(found)-1], err = l.footprint(ctx, "newcomer-"+strconv.Itoa(month+1))
		}
		if err == nil {
			err = l.archiveThrough(ctx, begin.AddDate(0, 1, -1))
		}
	}
	if err != nil {
		return nil, err
	}
	ratio := func(what, unit string, of func(footprint) float64) figure {
		return figure{what: what + ", tenth month against first", value: of(found[1]) / of(found[0]), unit: "x", atMost: 2,
			note: fmt.Sprintf("%s %s against %s %s", number(of(found[1])), unit, number(of(found[0])), unit)}
	}
	archived, err := bytesIn(filepath.Join(b.dir, "archive"))
	return []figure{
		ratio("state.db", "MiB", func(f footprint) float64 { return f.mebibytes }),
		ratio("a backup", "s", func(f footprint) float64 { return f.backup }),
		ratio("a new node's catch-up", "s", func(f footprint) float64 { return f.catchUp }),
		{what: "archive files, for each posting", value: float64(archived) / float64(b.Transfers), unit: "B"},
	}, err
}

// bookMonth spreads a tenth of --transfers over 28 days, in batches of two clients.
func (l *books) bookMonth(ctx context.Context, customers []string, begin time.Time) error {
	const days, rows, clients = 28, 500, 2
	sender := *l.bank
	sender.Clients = clients
	for day := range days {
		date, count := begin.AddDate(0, 0, day).Format(time.DateOnly), (int(l.Transfers)/months+day)/days
		err := sender.each(ctx, (count+rows-1)/rows, func(c *client, i int) error {
			return c.expect(l.batches(min(rows, count-i*rows), func() transaction {
				t := between(customers)
				t.date = date
				return t
			})())
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func (l *books) archiveThrough(ctx context.Context, day time.Time) error {
	began, dir := time.Now(), l.nodes[0].dir
	_, err := l.report(ctx, "close", "--through", day.Format(time.DateOnly))
	for _, verb := range [][]string{{"audit", "seal"}, {"archive"}} {
		if err == nil {
			_, err = l.execute(ctx, append(verb, "--data-dir", dir)...)
		}
	}
	_, _ = fmt.Fprintf(os.Stderr, "  %s is closed and archived in %.1f s; state.db has %d MiB\n", day.Format("2006-01"), time.Since(began).Seconds(), l.nodes[0].stateBytes(ctx, 0)>>20)
	return err
}

// openClusterPort starts the only node again with a cluster port.
func (b *bank) openClusterPort(ctx context.Context) error {
	n := b.nodes[0]
	if err := n.stop(); err != nil {
		return err
	}
	if _, err := b.execute(ctx, "init", "--data-dir", n.dir); err != nil {
		return err
	}
	port, err := freePorts(1)
	if err != nil {
		return err
	}
	n.flags = []string{"--cluster-addr", loopback(port)}
	if err := b.start(n); err != nil {
		return err
	}
	return n.ready(ctx)
}

func (l *books) footprint(ctx context.Context, newcomer string) (f footprint, err error) {
	f.mebibytes = float64(l.nodes[0].stateBytes(ctx, l.Duration)) / (1 << 20)
	began := time.Now()
	if err := l.backUp(ctx); err != nil {
		return f, err
	}
	f.backup = time.Since(began).Seconds()
	if err := l.outgrowLog(ctx); err != nil {
		return f, err
	}
	f.catchUp, err = l.catchUp(ctx, newcomer)
	return f, err
}

// outgrowLog fills the log with refused batches until it has lost its first entry, so that a new node
// gets the state in each month: replaying a first month would take longer. A smaller run leaves that out.
func (l *books) outgrowLog(ctx context.Context) error {
	refused := l.batches(500, func() transaction { return transaction{debit: "bank", credit: "nobody", amount: 1} })
	return l.nodes[0].await(ctx, func(ctx context.Context) error {
		s, err := l.nodes[0].status(ctx)
		if err != nil || s.LogFirst > 1 || l.Transfers < targetTransfers {
			return err
		}
		c, err := dial(ctx, l.nodes[0].address)
		if err != nil {
			return err
		}
		defer c.close()
		return errors.Join(errors.New("the log has its first entry"), c.expect(refused()))
	})
}

// catchUp lets a new node join, takes the seconds until it has the newest entry, and removes it.
func (b *bank) catchUp(ctx context.Context, id string) (seconds float64, err error) {
	old := b.nodes[0]
	port, err := freePorts(2)
	if err != nil {
		return 0, err
	}
	n := &node{id: id, dir: filepath.Join(b.dir, id), address: loopback(port), flags: []string{"--cluster-addr", loopback(port + 1)}}
	height, errHeight := old.height(ctx)
	token, errToken := b.execute(ctx, "token", "create", "--data-dir", old.dir)
	if err := errors.Join(errHeight, errToken); err != nil {
		return 0, err
	}
	join := b.command(ctx, "join", "--data-dir", n.dir, "--node-id", id, "--peer", old.flags[1], n.flags[0], n.flags[1])
	join.Env = append(join.Env, "COFFER_TOKEN="+strings.TrimSpace(string(token)))
	if output, err := join.CombinedOutput(); err != nil {
		return 0, fmt.Errorf("join: %w: %s", err, output)
	}
	began := time.Now()
	err = b.start(n)
	if err == nil {
		err = n.reaches(ctx, height)
	}
	seconds = time.Since(began).Seconds()
	n.kill()
	_, errRemove := b.execute(ctx, "cluster", "remove", id, "--data-dir", old.dir)
	return seconds, errors.Join(err, errRemove, os.RemoveAll(n.dir))
}

func bytesIn(dir string) (sum int64, err error) {
	files, err := os.ReadDir(dir)
	for _, file := range files {
		info, err := file.Info()
		if err != nil {
			return 0, err
		}
		sum += info.Size()
	}
	return sum, err
}
