//go:build measure

package bench

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"golang.org/x/net/html"
)

const (
	// linksOfAKind is how many links are followed that differ only in ids. It also bounds the later pages of a list.
	linksOfAKind = 2
	// repeatAbove is the cost from which a page is opened five times. The others are well within the target, and the console limits a reader's requests.
	repeatAbove = pageTarget / 2
	// restBeforeRepeat is how long the node must have been idle by then.
	restBeforeRepeat = 200 * time.Millisecond
)

// pageCost is the processor time that the node takes for one address.
type pageCost struct {
	address      string
	first, usual time.Duration // of the first request, and the median of all
	size         int           // in bytes
	broken       bool          // the answer was not 200
}

// walk finds the pages of the console as a reader does, so a new page is measured as soon as something links to it.
// It follows links, and sends each filter once for each choice. It sends no form that changes anything.
type walk struct {
	screen *screen
	pid    int // of the node

	queue    []string
	queued   map[string]bool
	guessed  map[string]bool // addresses that no link offers, and that may therefore be refused
	followed map[string]int  // links, by kind
	filtered map[string]bool // pages whose filter has been tried
}

func newWalk(s *screen, pid int) *walk {
	return &walk{screen: s, pid: pid, queued: map[string]bool{}, guessed: map[string]bool{}, followed: map[string]int{}, filtered: map[string]bool{}}
}

// run measures the first addresses and all that they lead to. It goes on behind a broken link, since the state took minutes to make.
func (w *walk) run(ctx context.Context, first []string) (costs []pageCost, err error) {
	for _, address := range first {
		w.add(address)
	}
	for i := 0; i < len(w.queue); i++ {
		address := w.queue[i]
		cost, page, err := w.measure(ctx, address)
		refusedGuess := w.guessed[address] && (hasStatus(err, http.StatusBadRequest) || hasStatus(err, http.StatusNotFound))
		if refusedGuess || errors.Is(err, errNoPage) {
			continue
		}
		_, cost.broken = errors.AsType[statusError](err)
		if err != nil && !cost.broken {
			return nil, err
		}
		costs = append(costs, cost)
		if err := w.follow(page); err != nil {
			return nil, fmt.Errorf("read %s: %w", address, err)
		}
	}
	return costs, nil
}

// add queues an address, and reports whether it is a page and new.
func (w *walk) add(address string) bool {
	if w.queued[address] || !isPage(address) {
		return false
	}
	w.queued[address] = true
	w.queue = append(w.queue, address)
	return true
}

// follow queues what a page leads to.
func (w *walk) follow(page []byte) error {
	document, err := html.Parse(bytes.NewReader(page))
	if err != nil {
		return err
	}
	links, filters := linksOf(document)
	for _, address := range links {
		kind := kindOf(address)
		if w.followed[kind] < linksOfAKind && w.add(address) {
			w.followed[kind]++
		}
	}
	for _, f := range filters {
		if w.filtered[pageOf(f.action)] {
			continue
		}
		w.filtered[pageOf(f.action)] = true
		for _, address := range f.addresses() {
			if w.add(address) {
				w.guessed[address] = true
			}
		}
	}
	return nil
}

// measure takes the median of a costly page, because the node's own work, such as collecting garbage, may fall into any one request.
func (w *walk) measure(ctx context.Context, address string) (pageCost, []byte, error) {
	first, page, err := w.open(ctx, address)
	if err != nil || first <= repeatAbove {
		return pageCost{address: address, first: first, usual: first, size: len(page)}, page, err
	}
	w.awaitRest(ctx, restBeforeRepeat)
	times := []time.Duration{first}
	for err == nil && len(times) < 5 {
		var again time.Duration
		again, _, err = w.open(ctx, address)
		times = append(times, again)
	}
	slices.Sort(times)
	return pageCost{address: address, first: first, usual: percentile(times, 50), size: len(page)}, page, err
}

// open gets a page with the processor time that it has taken. It waits while the console's rate limit refuses.
func (w *walk) open(ctx context.Context, address string) (time.Duration, []byte, error) {
	for ctx.Err() == nil {
		before, errBefore := processorTime(w.pid)
		page, err := w.screen.get(address)
		after, errAfter := processorTime(w.pid)
		if !hasStatus(err, http.StatusTooManyRequests) {
			return after - before, page, errors.Join(err, errBefore, errAfter)
		}
		pause(ctx, time.Second)
	}
	return 0, nil, context.Cause(ctx)
}

// awaitRest waits until the node is all but idle for an interval. What it does beside requests would count as the work of a page.
func (w *walk) awaitRest(ctx context.Context, interval time.Duration) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	for ctx.Err() == nil {
		before := processorSeconds(w.pid)
		pause(ctx, interval)
		if processorSeconds(w.pid)-before < interval.Seconds()/10 {
			return
		}
	}
}
