//go:build measure

package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
)

// storedBytes measures a ledger that has just been filled. A copy of its node is backed up and archived, so
// the ledger itself keeps its history and its caches.
func (l *fullLedger) storedBytes(ctx context.Context) (_ []figure, err error) {
	n := l.nodes[0]
	if err := n.flushed(ctx); err != nil {
		return nil, err
	}
	state := n.stateBytes(ctx, 0)
	free, err := n.metric(ctx, `coffer_bbolt_free_bytes{db="state"}`)
	if err != nil {
		return nil, err
	}
	twin := &bank{cluster: cluster{program: l.program, dir: l.file("b"), served: true}}
	twin.environment = slices.Concat(l.environment, []string{"COFFER_BACKUP_RATE=0", "COFFER_ARCHIVE_DIR=" + twin.file("archive")})
	defer func() {
		twin.kill()
		err = errors.Join(err, os.RemoveAll(twin.dir))
	}()
	if err := os.MkdirAll(twin.file("archive"), 0o700); err != nil {
		return nil, err
	}
	if err := twin.startCopyOf(ctx, n); err != nil {
		return nil, err
	}
	if err := twin.backUpAndShrink(ctx); err != nil {
		return nil, err
	}
	backup, errBackup := os.Stat(twin.file("backup"))
	archived, errArchive := bytesIn(twin.file("archive"))
	if err := errors.Join(errBackup, errArchive); err != nil {
		return nil, err
	}
	if archived == 0 {
		return nil, errors.New("nothing was archived: raise --transfers")
	}
	each := func(what string, bytes int64) figure {
		return figure{what: what, value: float64(bytes) / float64(l.filling.postings), unit: "B", note: binarySize(float64(bytes))}
	}
	return []figure{
		each("state.db for each posting, with free pages", state),
		each("  without free pages", state-int64(free)),
		each("  after archive and compact", twin.nodes[0].stateBytes(ctx, 0)),
		each("archive files for each posting", archived),
		each("a backup for each posting", backup.Size()),
	}, nil
}

// startCopyOf makes a copy of an idle, served node the one node of the cluster.
func (c *cluster) startCopyOf(ctx context.Context, original *node) error {
	dir := filepath.Join(c.dir, original.id)
	suspend(original.running.Process)
	output, err := exec.CommandContext(ctx, "cp", "-a", original.dir, dir).CombinedOutput()
	resume(original.running.Process)
	if err != nil {
		return fmt.Errorf("copy the data directory: %w: %s", err, output)
	}
	port, err := freePorts(1)
	if err != nil {
		return err
	}
	n := &node{id: original.id, dir: dir, address: tlsScheme + loopback(port), flags: original.flags}
	c.nodes = []*node{n}
	if err := c.start(n); err != nil {
		return err
	}
	return n.ready(ctx)
}

// backUpAndShrink writes the file "backup", archives all days before today, stops the node and compacts its file.
func (b *bank) backUpAndShrink(ctx context.Context) error {
	n := b.nodes[0]
	for _, arguments := range [][]string{
		{"backup", "create", b.file("backup")},
		{"audit", "make-keys"},
		{"books", "close", "--ledger", "bench", "--through", daysAgo(1)},
		{"audit", "seal"},
		{"archive"},
	} {
		if _, err := b.execute(ctx, append(arguments, "--data-dir", n.dir)...); err != nil {
			return err
		}
	}
	if err := n.stop(); err != nil {
		return err
	}
	_, err := b.execute(ctx, "compact", "--data-dir", n.dir)
	return err
}
