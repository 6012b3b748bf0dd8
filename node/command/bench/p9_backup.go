package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
)

// backups is P9: the load of P1 before, beside and after hot backups of the same
// node, made without a pause between them. Targets: 0.7 of the rate, three times the p99.
// The load leaves no processor idle, so the time for compressing is taken from the transfers.
// The scan of the chain is off, because that of the filling would fall into one of the three phases.
var backups = benchmark{id: "P9", environment: []string{"AEVION_CHAIN_VERIFY_INTERVAL=0"}, measure: func(ctx context.Context, b *bank) ([]figure, error) {
	if err := b.fill(ctx, b.Transfers/10); err != nil {
		return nil, err
	}
	before, err := b.transfer(ctx, b.singles())
	if err != nil {
		return nil, err
	}
	beside, made, err := b.beside(ctx, func(context.Context) error { return b.backUp(ctx) })
	if err != nil {
		return nil, err
	}
	after, err := b.transfer(ctx, b.singles())
	p99 := func(m measured) float64 { return millis(percentile(m.latencies, 99)) }
	phases := []measured{before, beside, after}
	return []figure{
		{what: "single transfers beside hot backups, rate", value: 2 * beside.perSecond / (before.perSecond + after.perSecond),
			unit: "x", atLeast: 0.7, phases: phases, note: fmt.Sprintf("%d backups", made)},
		{what: "single transfers beside hot backups, p99", value: 2 * p99(beside) / (p99(before) + p99(after)), unit: "x", atMost: 3, phases: phases},
	}, err
}}

// beside measures the load of P1 while some work is done again and again, and counts how often. The
// context of the work ends with the load.
func (b *bank) beside(ctx context.Context, work func(loaded context.Context) error) (m measured, times int, err error) {
	times, err = repeatBeside(ctx, work, func() (err error) {
		m, err = b.transfer(ctx, b.singles())
		return err
	})
	return m, times, err
}

// repeatBeside does some work again and again for as long as a load runs, and counts how often.
func repeatBeside(ctx context.Context, work func(loaded context.Context) error, load func() error) (times int, err error) {
	loaded, end := context.WithCancel(ctx)
	defer end()
	worked := make(chan error, 1)
	go func() {
		var err error
		for ; err == nil && loaded.Err() == nil; times++ {
			err = work(loaded)
		}
		worked <- err
	}()
	err = load()
	end()
	err = errors.Join(err, <-worked)
	return times, err
}

// backUp makes a backup and removes it.
func (b *bank) backUp(ctx context.Context) error {
	path := filepath.Join(b.dir, "backup")
	if _, err := b.execute(ctx, "backup", "create", "--data-dir", b.nodes[0].dir, path); err != nil {
		return err
	}
	return os.Remove(path)
}
