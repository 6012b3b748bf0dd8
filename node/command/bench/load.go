package bench

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

// answerLimit is how long after its end a phase waits for open answers.
const answerLimit = 30 * time.Second

// warmUp is the most that a phase loads before it counts.
const warmUp = 2 * time.Second

// phase is a closed loop: each client sends its next request when the answer to
// its last has arrived.
type phase struct {
	clients  int
	duration time.Duration
	stream   func() stream
	weight   int     // transfers or reads in a request
	at       []*node // where clients connect, in turn
}

// measured is what a phase found after its warm-up. Latencies are sorted.
type measured struct {
	perSecond         float64
	acknowledged      int64 // transfers or reads, those of the warm-up too
	latencies         []time.Duration
	server, generator float64 // microseconds of processor time for a transfer or read
	phase             phase
	series            []int64 // transfers or reads that were answered in each second
	memory            uint64  // highest anonymous memory of a node, in bytes
}

// singles is the phase of P1.
func (b *bank) singles() phase {
	return phase{b.Clients, b.Duration, b.singleTransfers, 1, b.nodes[:1]}
}

// batched is the phase of P3.
func (b *bank) batched() phase {
	return phase{cmp.Or(b.batchClients, 4), cmp.Or(b.batchDuration, 3*b.Duration), b.batchesOf(batchRows), batchRows, b.nodes[:1]}
}

// load runs a phase. An answer that is refused or not as wanted ends it: it
// would make the rate worthless.
func (b *bank) load(ctx context.Context, p phase) (measured, error) {
	from := time.Now().Add(min(warmUp, p.duration))
	until := from.Add(p.duration)
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	defer time.AfterFunc(time.Until(until)+answerLimit, func() { cancel(errors.New("no answer for too long")) }).Stop()
	tallies := make([]tally, p.clients)
	var clients sync.WaitGroup
	for i := range p.clients {
		clients.Go(func() {
			if err := tallies[i].send(ctx, p.at[i%len(p.at)].address, p.stream(), from, p.duration); err != nil {
				cancel(err)
			}
		})
	}
	pause(ctx, time.Until(from))
	server, generator := b.processorSeconds(), processorSeconds(os.Getpid())
	m := measured{phase: p, series: make([]int64, (p.duration+time.Second-1)/time.Second)}
	for ; ctx.Err() == nil && time.Now().Before(until); pause(ctx, min(time.Second, time.Until(until))) {
		m.memory = max(m.memory, b.largestMemory())
	}
	server, generator = b.processorSeconds()-server, processorSeconds(os.Getpid())-generator
	clients.Wait()
	count := 0.0
	for _, t := range tallies {
		m.latencies = append(m.latencies, t.latencies...)
		m.acknowledged += t.answers * int64(p.weight)
		count += t.within * float64(p.weight)
		for second, answers := range t.series {
			m.series[second] += answers * int64(p.weight)
		}
	}
	slices.Sort(m.latencies)
	m.perSecond, m.server, m.generator = count/p.duration.Seconds(), server*1e6/count, generator*1e6/count
	return m, context.Cause(ctx)
}

// transfer is load for transfers. It fails unless the chain has grown by all
// that were acknowledged.
func (b *bank) transfer(ctx context.Context, p phase) (measured, error) {
	before, err := p.at[0].height(ctx)
	if err != nil {
		return measured{}, err
	}
	m, err := b.load(ctx, p)
	if err != nil {
		return m, err
	}
	return m, p.at[0].reaches(ctx, before+m.acknowledged)
}

// tally is what one client saw.
type tally struct {
	answers   int64
	latencies []time.Duration // of requests that were under way within the phase
	within    float64         // how many those were; one that began before or ended after counts in part
	series    []int64         // answers in each second of the phase
}

// send is one client, until the phase is over.
func (t *tally) send(ctx context.Context, address string, next stream, from time.Time, phase time.Duration) error {
	c, err := dial(ctx, address)
	if err != nil {
		return err
	}
	defer c.close()
	for {
		request, wanted := next()
		sent := time.Since(from)
		if sent > phase {
			return nil
		}
		if err := c.expect(request, wanted); err != nil {
			return err
		}
		done := time.Since(from)
		t.answers++
		if part := partWithin(phase, sent, done); part > 0 {
			t.latencies = append(t.latencies, done-sent)
			t.within += part
		}
		if 0 <= done && done < phase {
			second := int(done / time.Second)
			t.series = append(t.series, make([]int64, second+1-len(t.series))...)
			t.series[second]++
		}
	}
}

// partWithin is how much of a request lies within a phase that begins at zero, 0 to 1.
func partWithin(phase, sent, done time.Duration) float64 {
	return max(0, float64(min(done, phase)-max(sent, 0))/float64(done-sent))
}

// expect sends a request and looks for a text in its answer.
func (c *client) expect(request []byte, wanted string) error {
	answer, err := c.exchange(request)
	if err == nil && !bytes.Contains(answer, []byte(wanted)) {
		err = fmt.Errorf("no %s in the answer %.300s", wanted, answer)
	}
	return err
}

// fill loads batches until the chain has so many entries.
func (b *bank) fill(ctx context.Context, entries int64) error {
	p := b.batched()
	p.duration = min(p.duration, 5*time.Second)
	for {
		height, err := p.at[0].height(ctx)
		if err != nil || height >= entries {
			return err
		}
		fmt.Fprintf(os.Stderr, "  %s of %s transfers\n", number(float64(height)), number(float64(entries)))
		if _, err := b.transfer(ctx, p); err != nil {
			return err
		}
	}
}

// insist sends requests over refusals and lost connections, until more says
// after an acknowledged one that it was the last.
func insist(ctx context.Context, address string, next stream, more func() bool) error {
	for ; ctx.Err() == nil; pause(ctx, 2*time.Millisecond) {
		c, err := dial(ctx, address)
		for err == nil {
			if err = c.expect(next()); err == nil && !more() {
				c.close()
				return nil
			}
		}
		if c != nil {
			c.close()
		}
	}
	return context.Cause(ctx)
}

// firstWrite waits until a node acknowledges a transfer.
func (b *bank) firstWrite(ctx context.Context, n *node) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	return insist(ctx, n.address, b.singleTransfers(), func() bool { return false })
}

// unrest loads beside faults until the returned function is called; that one
// tells how many transfers were acknowledged.
func unrest(ctx context.Context, p phase) (end func() int64) {
	ctx, cancel := context.WithCancel(ctx)
	var acknowledged atomic.Int64
	var clients sync.WaitGroup
	for i := range p.clients {
		clients.Go(func() {
			_ = insist(ctx, p.at[i%len(p.at)].address, p.stream(), func() bool { // it ends with ctx only
				acknowledged.Add(int64(p.weight))
				return true
			})
		})
	}
	return func() int64 {
		cancel()
		clients.Wait()
		return acknowledged.Load()
	}
}

func (b *bank) processorSeconds() (total float64) {
	for _, n := range b.nodes {
		total += processorSeconds(n.pid())
	}
	return total
}

func (b *bank) largestMemory() (bytes uint64) {
	for _, n := range b.nodes {
		bytes = max(bytes, memory(n.pid()))
	}
	return bytes
}

// rate is the figure of a phase, and what the program's part of it costs.
func (m measured) rate(what string, target float64) []figure {
	return []figure{
		{what: what, value: m.perSecond, unit: "/s", atLeast: target, phases: []measured{m}, note: fmt.Sprintf("p50 %.2f ms, p99 %.2f ms",
			millis(percentile(m.latencies, 50)), millis(percentile(m.latencies, 99)))},
		{what: "  processor time of the program for each", value: m.server, unit: "us", note: fmt.Sprintf("generator %.1f us", m.generator)},
	}
}

// pause waits, or until ctx ends.
func pause(ctx context.Context, d time.Duration) {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
}
