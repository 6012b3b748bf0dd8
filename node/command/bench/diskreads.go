//go:build measure

package bench

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"time"

	"github.com/prometheus/procfs"
)

// diskReads is what a process has read from the disk. The count is that of its major page faults, and so
// covers mapped files only. The bytes cover all reads, with what the system has read ahead.
type diskReads struct{ count, bytes float64 }

func diskReadsOf(pid int) (diskReads, error) {
	process, err := procfs.NewProc(pid)
	if err != nil {
		return diskReads{}, err
	}
	stat, errStat := process.Stat()
	counts, errCounts := process.IO()
	if err := errors.Join(errStat, errCounts); err != nil {
		return diskReads{}, fmt.Errorf("%w: the system does not tell what a process has read: %w", errSkipped, err)
	}
	return diskReads{count: float64(stat.MajFlt), bytes: float64(counts.ReadBytes)}, nil
}

// addDuring adds what a process reads during some work, divided among so many operations.
func (r *diskReads) addDuring(pid, operations int, do func() error) error {
	before, err := diskReadsOf(pid)
	if err != nil {
		return err
	}
	if err := do(); err != nil {
		return err
	}
	after, err := diskReadsOf(pid)
	r.count += (after.count - before.count) / float64(operations)
	r.bytes += (after.bytes - before.bytes) / float64(operations)
	return err
}

func (r diskReads) figures(what string) []figure {
	return []figure{{what: what + ", disk reads", value: r.count}, {what: "  bytes read", value: r.bytes / (1 << 10), unit: "KiB"}}
}

// coldReads is the mean of what one operation reads when none of state.db is in memory.
type coldReads struct {
	request diskReads // until the response
	flush   diskReads // from then until all is in state.db, with the merges of that flush
}

// pageSumLifetime is longer than the store trusts a page that it has compared with its sum. Without
// that pause, the pages that a request touches would depend on the machine's speed.
const pageSumLifetime = 20 * time.Millisecond

// evictState waits for the node's last flush, and then removes its state.db from the system's cache.
func (n *node) evictState(ctx context.Context) error {
	if err := n.flushed(ctx); err != nil {
		return err
	}
	pause(ctx, pageSumLifetime)
	return evict(ctx, n.pid(), filepath.Join(n.dir, "state.db"))
}

// sendCold sends so many requests of a phase one by one, and evicts state.db before each.
func (n *node) sendCold(ctx context.Context, p phase, requests int) (reads coldReads, err error) {
	for range requests {
		if err := n.addColdRequest(ctx, &reads, p.stream(), requests*p.weight); err != nil {
			return reads, err
		}
	}
	return reads, nil
}

func (n *node) addColdRequest(ctx context.Context, reads *coldReads, next stream, operations int) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	if err := n.evictState(ctx); err != nil {
		return err
	}
	err := reads.request.addDuring(n.pid(), operations, func() error {
		c, err := dial(ctx, n.address)
		if err != nil {
			return err
		}
		defer c.close()
		return c.expect(next())
	})
	if err != nil {
		return err
	}
	return reads.flush.addDuring(n.pid(), operations, func() error { return n.flushed(ctx) })
}
