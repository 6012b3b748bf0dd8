package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
)

// backups is P9: the load of P1 before, beside and after hot backups of the same
// node, made without a pause between them. Targets: 0.8 of the rate, three times the p99.
var backups = benchmark{id: "P9", measure: func(ctx context.Context, b *bank) ([]figure, error) {
	if err := b.fill(ctx, b.Transfers/10); err != nil {
		return nil, err
	}
	before, err := b.transfer(ctx, b.singles())
	if err != nil {
		return nil, err
	}
	loaded, end := context.WithCancel(ctx)
	defer end()
	made, copied := 0, make(chan error, 1)
	go func() {
		var err error
		for ; err == nil && loaded.Err() == nil; made++ {
			err = b.backUp(ctx)
		}
		copied <- err
	}()
	beside, err := b.transfer(ctx, b.singles())
	end()
	if err := errors.Join(err, <-copied); err != nil {
		return nil, err
	}
	after, err := b.transfer(ctx, b.singles())
	p99 := func(m measured) float64 { return millis(percentile(m.latencies, 99)) }
	phases := []measured{before, beside, after}
	return []figure{
		{what: "single transfers beside hot backups, rate", value: 2 * beside.perSecond / (before.perSecond + after.perSecond),
			unit: "x", atLeast: 0.8, phases: phases, note: fmt.Sprintf("%d backups", made)},
		{what: "single transfers beside hot backups, p99", value: 2 * p99(beside) / (p99(before) + p99(after)), unit: "x", atMost: 3, phases: phases},
	}, err
}}

// backUp makes a backup and removes it.
func (b *bank) backUp(ctx context.Context) error {
	path := filepath.Join(b.dir, "backup")
	if _, err := b.execute(ctx, "backup", "create", "--data-dir", b.nodes[0].dir, path); err != nil {
		return err
	}
	return os.Remove(path)
}
