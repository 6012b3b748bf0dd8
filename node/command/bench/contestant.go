//go:build measure

package bench

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"
)

// burstLength is long enough for dozens of log entries.
const burstLength = 150 * time.Millisecond

// contestant is a running build with clients that stay connected.
type contestant struct {
	*bank
	load    phase
	clients []*client
	streams []stream
	spent   cost // until the last sample
}

// cost is what all nodes of a build have used.
type cost struct {
	processor   time.Duration
	allocations float64
}

// sample is what one build has done in the bursts of one block.
type sample struct {
	cost
	payments  float64
	loaded    time.Duration
	latencies []time.Duration
}

func (s *sample) rate() float64 { return s.payments / s.loaded.Seconds() }

func newContestant(ctx context.Context, b *bank, l workload) (*contestant, error) {
	if err := b.found(ctx, l.nodes); err != nil {
		return nil, err
	}
	p, err := l.prepare(ctx, b)
	return &contestant{bank: b, load: p}, err
}

// connect must come right before the first burst, because a node closes a connection that sends nothing.
func (c *contestant) connect(ctx context.Context, l workload) error {
	leader, err := c.leader(ctx)
	if err != nil {
		return err
	}
	for i := range c.load.clients {
		address := leader.address
		if l.id == forwarded {
			address = c.nodes[i%len(c.nodes)].address
		}
		connected, err := dial(ctx, address)
		if err != nil {
			return err
		}
		c.clients = append(c.clients, connected)
		requests := c.load.stream()
		if l.id == holdsAndCaptures {
			requests = withCaptures(connected, requests)
		}
		c.streams = append(c.streams, requests)
	}
	return nil
}

// wake lets the nodes run until sleep is called. A build sleeps between its turns, because its flushes would
// otherwise slow the other build, and the one with the costlier flushes would seem the faster.
func (c *contestant) wake() (sleep func()) {
	for _, n := range c.nodes {
		resume(n.running.Process)
	}
	return func() {
		for _, n := range c.nodes {
			suspend(n.running.Process)
		}
	}
}

// burst adds one burst to a sample. It ends when the last answer has come.
func (c *contestant) burst(s *sample) error {
	sleep := c.wake()
	defer sleep()
	began := time.Now()
	length := min(burstLength, c.Duration)
	failures := make([]error, len(c.clients))
	latencies := make([][]time.Duration, len(c.clients))
	var running sync.WaitGroup
	for i, connected := range c.clients {
		running.Go(func() {
			failures[i] = connected.SetDeadline(began.Add(answerLimit))
			for sent := began; failures[i] == nil && sent.Sub(began) < length; sent = time.Now() {
				failures[i] = connected.expect(c.streams[i]())
				latencies[i] = append(latencies[i], time.Since(sent))
			}
		})
	}
	running.Wait()
	s.loaded += time.Since(began)
	s.latencies = append(s.latencies, slices.Concat(latencies...)...)
	s.payments = float64(len(s.latencies) * c.load.weight)
	return errors.Join(failures...)
}

// account gives a sample all that was used since the one before.
func (c *contestant) account(ctx context.Context, s *sample) error {
	sleep := c.wake()
	defer sleep()
	var now cost
	for _, n := range c.nodes {
		used, errTime := processorTime(n.pid())
		allocated, errCount := n.metric(ctx, "go_memstats_mallocs_total")
		if err := errors.Join(errTime, errCount); err != nil {
			return err
		}
		now.processor += used
		now.allocations += allocated
	}
	s.cost = cost{processor: now.processor - c.spent.processor, allocations: now.allocations - c.spent.allocations}
	c.spent = now
	slices.Sort(s.latencies)
	return nil
}
