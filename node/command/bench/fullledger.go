package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/procfs"
)

// ledgerSize is what a ledger holds before it is measured. The postings are spread over the days before that.
type ledgerSize struct {
	accounts, postings, days int
	// measuredDays is how many days, up to and including today, the measured turns are spread over.
	measuredDays int
}

// dateOf is the value date of one of so many measured turns, which is empty for today.
func (s ledgerSize) dateOf(turn, turns int) string {
	daysBack := s.measuredDays - 1 - turn*s.measuredDays/turns
	if daysBack == 0 {
		return ""
	}
	return daysAgo(daysBack)
}

func (s ledgerSize) postingsPerDay() int { return s.postings / s.days }

func (s ledgerSize) String() string {
	return fmt.Sprintf("%s accounts, %s postings", whole(float64(s.accounts)), whole(float64(s.postings)))
}

// fullLedger is a served node with a bank's postings, and what it has done with them.
type fullLedger struct {
	*books
	size      ledgerSize
	customers []string
	memory    *atomic.Uint64 // highest anonymous memory of the node

	filling, singles, batches work
}

// openFullLedger fills the node of a bank. Its memory is watched until ctx ends.
func (b *bank) openFullLedger(ctx context.Context, size ledgerSize) (_ *fullLedger, err error) {
	pid := b.nodes[0].pid() // The watch must not look at a node that is being started again.
	l := &fullLedger{size: size, memory: watchMemoryOf(ctx, func() int { return pid })}
	b.Wallets = size.accounts
	firstDay := size.days + size.measuredDays - 1
	l.books, l.customers, err = b.fundedBooks(ctx, daysAgo(firstDay+1))
	for day := range size.days {
		if err != nil {
			return nil, err
		}
		err = l.sendBatches(ctx, &l.filling, size.postingsPerDay(), daysAgo(firstDay-day))
	}
	return l, err
}

// secondNode starts a second served node, in a folder of the first one's. The caller kills it.
func (b *bank) secondNode(ctx context.Context) (*bank, error) {
	second := &bank{options: b.options, sizes: b.sizes}
	second.cluster = cluster{program: b.program, dir: filepath.Join(b.dir, "b"), served: true}
	if err := os.Mkdir(second.dir, 0o700); err != nil {
		return second, err
	}
	return second, second.found(ctx, 1)
}

// work adds up rounds of postings. It covers the flush that follows each round.
type work struct {
	postings         int
	elapsed          time.Duration
	processorSeconds float64
	written          uint64 // see writtenBytes
	latencies        []time.Duration
	unavailable      int // answers with the status 503, after which the request was sent again
}

func (w *work) perSecond() float64       { return float64(w.postings) / w.elapsed.Seconds() }
func (w *work) processorMicros() float64 { return w.processorSeconds * 1e6 / float64(w.postings) }
func (w *work) writtenEach() float64     { return float64(w.written) / float64(w.postings) }

func (l *fullLedger) singlesOn(date string) phase {
	singles := func() stream { return l.bankPostings(date) }
	return phase{clients: l.Clients, stream: singles, weight: 1, at: l.nodes[:1]}
}

func (l *fullLedger) batchesOn(date string) phase {
	batches := func() stream { return l.bankBatches(date) }
	return phase{clients: cmp.Or(l.batchClients, 4), stream: batches, weight: bankBatchRows, at: l.nodes[:1]}
}

func (l *fullLedger) sendSingles(ctx context.Context, postings int, date string) error {
	return l.send(ctx, &l.singles, l.singlesOn(date), postings)
}

func (l *fullLedger) sendBatches(ctx context.Context, w *work, postings int, date string) error {
	return l.send(ctx, w, l.batchesOn(date), postings)
}

// send books about so many postings, and fails unless the chain has grown by them.
func (l *fullLedger) send(ctx context.Context, w *work, p phase, postings int) error {
	n := l.nodes[0]
	requests := max(1, postings/p.weight)
	height, err := n.height(ctx)
	if err != nil {
		return err
	}
	processor, written := processorSeconds(n.pid()), writtenBytes(n.pid())
	began := time.Now()
	if err := w.exchange(ctx, n.address, p, requests); err != nil {
		return err
	}
	w.elapsed += time.Since(began)
	pause(ctx, min(l.Duration, 1500*time.Millisecond)) // for the last flush
	w.processorSeconds += processorSeconds(n.pid()) - processor
	w.written += writtenBytes(n.pid()) - written
	w.postings += requests * p.weight
	return n.reaches(ctx, height+int64(requests*p.weight))
}

// exchange shares a number of requests among the clients of a phase.
func (w *work) exchange(ctx context.Context, address string, p phase, requests int) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var left atomic.Int64
	left.Store(int64(requests))
	seen := make([]work, p.clients)
	var clients sync.WaitGroup
	for i := range seen {
		clients.Go(func() {
			if err := seen[i].client(ctx, address, p.stream(), &left); err != nil {
				cancel(err)
			}
		})
	}
	clients.Wait()
	for _, s := range seen {
		w.latencies = append(w.latencies, s.latencies...)
		w.unavailable += s.unavailable
	}
	slices.Sort(w.latencies)
	return context.Cause(ctx)
}

// client sends requests while some are left. Like a bank, it repeats one that gets 503.
func (w *work) client(ctx context.Context, address string, next stream, left *atomic.Int64) error {
	c, err := dial(ctx, address)
	if err != nil {
		return err
	}
	defer c.close()
	for left.Add(-1) >= 0 {
		request, wanted := next()
		sent := time.Now()
		err := c.SetDeadline(sent.Add(patience))
		if err == nil {
			err = c.expect(request, wanted)
		}
		for isUnavailable(err) {
			w.unavailable++
			pause(ctx, 10*time.Millisecond)
			err = c.expect(request, wanted)
		}
		if err != nil {
			return err
		}
		w.latencies = append(w.latencies, time.Since(sent))
	}
	return nil
}

func isUnavailable(err error) bool {
	refused, ok := errors.AsType[*refusal](err)
	return ok && refused.status == fmt.Sprint(http.StatusServiceUnavailable)
}

// writtenBytes is what a process has written so far, to files and to its clients; zero where the system does
// not tell. The system's count of bytes for the disk is of no use: it counts a whole huge page for one byte in it.
func writtenBytes(pid int) uint64 {
	process, err := procfs.NewProc(pid)
	if err != nil {
		return 0
	}
	counts, _ := process.IO() // They are zero if it fails.
	return counts.WChar
}

// readsOf is a phase that asks for something of a random customer's account.
func (l *fullLedger) readsOf(path, wanted string) phase {
	p := l.books.singles()
	p.duration /= 4
	p.stream = func() stream {
		var request []byte
		return func() ([]byte, string) {
			customer := l.customers[rand.IntN(len(l.customers))]
			request = appendRequest(request[:0], "GET", "/ledger/v1/accounts/"+customer+path, l.key, nil)
			return request, wanted
		}
	}
	return p
}

// statementReads is a phase that asks for the whole statement of a random customer's account.
func (l *fullLedger) statementReads() phase {
	return l.readsOf("/statement?from="+daysAgo(l.size.days), `"closing":`)
}

func daysAgo(days int) string { return time.Now().UTC().AddDate(0, 0, -days).Format(time.DateOnly) }
