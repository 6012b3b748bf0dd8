package banklink

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"coffer/fsm"
)

// The pauses between two passes of a Renewer.
const (
	// renewSoon follows a pass that has left something, and the first pass for a key, beside which a link may have written a copy.
	renewSoon = time.Minute
	// renewLater finds the files that people have put into the directory.
	renewLater = time.Hour
)

// Leftovers are the copies that one pass over a node's directory has not put under the data key in use.
type Leftovers struct {
	Key   string         // the fingerprint of the key in use
	Under map[string]int // how many copies each other key encrypts; the empty fingerprint counts the plain ones
	Cause error          // why the first of them was left; it may name a file
	// Unread says why some files were not looked at, so that any key may encrypt them. It may name a file.
	Unread error
}

// Renewer encrypts the plain copies in a node's directory, and those under a retired data key, with the key in use. Every node
// runs one, because the nodes need not share the directory. Those that share it can work beside each other and beside the leader's links.
type Renewer struct {
	machine Machine
	reader  fsm.Reader
	logger  *slog.Logger
	asked   chan chan *Leftovers
	last    atomic.Pointer[Leftovers]
}

// NewRenewer returns a Renewer that does nothing until Run is called.
func NewRenewer(m Machine, reader fsm.Reader, logger *slog.Logger) *Renewer {
	return &Renewer{machine: m, reader: reader, logger: logger, asked: make(chan chan *Leftovers)}
}

// Run makes a pass at once, after finalizing, after each rotation and from time to time, until the context ends.
func (r *Renewer) Run(ctx context.Context) {
	var working sync.WaitGroup
	working.Go(func() { r.work(ctx) })
	<-ctx.Done()
	waitAtMost(&working, endTimeout)
}

func (r *Renewer) work(ctx context.Context) {
	ticker := time.NewTicker(time.Second)
	defer ticker.Stop()
	var passedFor string
	var due time.Time
	for {
		select {
		case <-ctx.Done():
			return
		case answer := <-r.asked:
			answer <- r.pass(ctx)
			continue
		case <-ticker.C:
		}
		key, err := readCopyKey(ctx, r.reader, fsm.Stale)
		isDone := key == passedFor && time.Now().Before(due)
		if err != nil || key == "" || isDone {
			continue
		}
		left := r.pass(ctx)
		if left == nil {
			continue
		}
		hasFailed := left.Cause != nil || left.Unread != nil
		if hasFailed && ctx.Err() == nil {
			r.logger.Warn("some copies of a bank connection are not encrypted under the data key in use: see coffer keys list")
		}
		due = time.Now().Add(renewLater)
		if hasFailed || key != passedFor {
			due = time.Now().Add(renewSoon)
		}
		passedFor = key
	}
}

// Leftovers asks for a pass and returns its result. If the context ends first, it returns that of the last pass, or nil.
func (r *Renewer) Leftovers(ctx context.Context) *Leftovers {
	answer := make(chan *Leftovers, 1)
	select {
	case r.asked <- answer:
	case <-ctx.Done():
	}
	select {
	case left := <-answer:
		return left
	case <-ctx.Done():
		return r.last.Load()
	}
}

// pass returns nil if the node does not know the latest state, or if copies stay plain.
func (r *Renewer) pass(ctx context.Context) *Leftovers {
	reading, cancel := context.WithTimeout(ctx, stepTimeout)
	defer cancel()
	p, err := r.machine.newRenewal(reading, r.reader)
	if err != nil || p.left.Key == "" {
		return nil
	}
	p.run(ctx)
	if p.renewed > 0 {
		r.logger.Info("copies of bank files encrypted", "files", p.renewed, "key", p.left.Key)
	}
	r.last.Store(&p.left)
	return &p.left
}
