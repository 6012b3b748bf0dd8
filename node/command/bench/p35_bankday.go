//go:build measure

package bench

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"time"
)

// bankDay is P35: a ledger's day at its bank, through a link, while one client posts. A tenth of the lines are the debits
// of payouts. Targets: at most 12 times as long as a tenth of it, within the default of --max-memory.
var bankDay = benchmark{id: "P35", verb: "payment", empty: true, measure: func(ctx context.Context, b *bank) ([]figure, error) {
	b.kill() // Each day has a node of its own.
	lines := int(b.Transfers / 100)
	var days [3]dayCost
	for i, size := range [...]int{lines / 10, lines, lines / 10} {
		node := &bank{options: b.options, cluster: cluster{program: b.program, dir: filepath.Join(b.dir, fmt.Sprint("day-", i))}}
		var err error
		days[i], err = node.spendDay(ctx, size)
		if err != nil {
			return nil, err
		}
	}
	full := days[1]
	tenth := (days[0].took + days[2].took).Seconds() / 2
	return []figure{
		{what: fmt.Sprintf("a day of %s lines and %s payouts", whole(float64(lines)), whole(float64(lines/10))), value: full.took.Seconds(), unit: "s", note: full.steps},
		{what: "  times a tenth of it", value: full.took.Seconds() / tenth, unit: "x", atMost: 12, note: days[2].steps},
		{what: "  highest anonymous memory", value: float64(full.memory) / (1 << 20), unit: "MiB", atMost: 768},
		{what: "  slowest posting beside it", value: millis(full.slowest), unit: "ms", note: whole(float64(full.postings)) + " postings"},
	}, nil
}}

// dayCost is what a day has taken of the node. The bank's own work is left out.
type dayCost struct {
	took     time.Duration
	steps    string
	memory   uint64
	postings int
	slowest  time.Duration
}

func (b *bank) spendDay(ctx context.Context, lines int) (cost dayCost, err error) {
	for _, folder := range [...]string{"in", "out", "copies"} {
		err = cmp.Or(err, os.MkdirAll(filepath.Join(b.dir, folder), 0o700))
	}
	b.environment = []string{"COFFER_LINK_DIR=" + filepath.Join(b.dir, "copies")}
	defer b.kill()
	if err := cmp.Or(err, b.found(ctx, 1)); err != nil {
		return cost, err
	}
	l, err := b.linkedBooks(ctx, lines)
	if err != nil {
		return cost, err
	}
	beside, stop := context.WithCancel(ctx)
	var posting sync.WaitGroup
	var errPosting error
	posting.Go(func() { errPosting = l.postBeside(beside, &cost) })
	for _, step := range []struct {
		name string // empty for the bank's
		do   func(context.Context) error
	}{{"ordering", l.orderPayouts}, {"sending", l.runLink}, {"", l.playBank}, {"fetching", l.runLink}, {"reconciling", l.reconcile}} {
		began := time.Now()
		err = step.do(ctx)
		if err != nil {
			break
		}
		if step.name != "" {
			cost.took += time.Since(began)
			cost.steps += fmt.Sprintf("%s %.1f s  ", step.name, time.Since(began).Seconds())
		}
	}
	stop()
	posting.Wait()
	return cost, cmp.Or(err, errPosting)
}

// postBeside posts up to a hundred times a second until ctx ends, and watches the node's memory.
func (l *linkedBooks) postBeside(ctx context.Context, cost *dayCost) error {
	c, err := dial(ctx, l.nodes[0].address)
	next := l.single(func() transaction { return between(l.customers) }).stream()
	for ; err == nil; pause(ctx, 10*time.Millisecond) {
		sent := time.Now()
		err = c.expect(next())
		cost.slowest = max(cost.slowest, time.Since(sent))
		cost.memory = max(cost.memory, l.largestMemory())
		cost.postings++
	}
	if ctx.Err() != nil {
		return nil
	}
	return err
}
