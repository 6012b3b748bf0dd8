//go:build measure

package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"
)

// warehouse is P38: coffer ledger export on a bank's postings, one for 100 of --transfers and then ten times as many.
// Targets: the larger export takes 12 times as long and 1.5 times the memory at most, a run with nothing new does not
// grow with the ledger, and postings beside exports keep 0.9 of their rate.
var warehouse = benchmark{id: "P38", verb: "client", empty: true, served: true, measure: func(ctx context.Context, b *bank) ([]figure, error) {
	postings := max(bankBatchRows, int(b.Transfers/100))
	l, err := b.openFullLedger(ctx, ledgerSize{accounts: max(2, postings/50), postings: postings, days: 1, measuredDays: 1})
	if err != nil {
		return nil, err
	}
	small, err := l.measureExports(ctx)
	if err == nil {
		err = l.sendBatches(ctx, &l.filling, 9*postings, "")
	}
	if err != nil {
		return nil, err
	}
	large, err := l.measureExports(ctx)
	if err != nil {
		return nil, err
	}
	beside, err := l.besideExports(ctx)
	return []figure{
		{
			what: "export of ten times the postings, time", value: finite(large.whole.Seconds() / small.whole.Seconds()), unit: "x", atMost: 12,
			note: fmt.Sprintf("%.2f s for %s postings against %.2f s", large.whole.Seconds(), whole(float64(10*postings)), small.whole.Seconds()),
		},
		{
			what: "export of ten times the postings, memory", value: finite(float64(large.memory) / float64(small.memory)), unit: "x", atMost: 1.5,
			note: binarySize(float64(large.memory)) + " against " + binarySize(float64(small.memory)),
		},
		{
			what: "a run with nothing new, against a tenth of the ledger", value: finite(large.idle.Seconds() / small.idle.Seconds()), unit: "x", atMost: 1.2,
			note: fmt.Sprintf("%.0f ms against %.0f ms", millis(large.idle), millis(small.idle)),
		},
		beside,
	}, err
}}

type exportCosts struct {
	whole  time.Duration // of an export into a new directory
	memory uint64        // the highest anonymous memory of that process
	idle   time.Duration // the median of further runs
}

func (l *fullLedger) measureExports(ctx context.Context) (costs exportCosts, err error) {
	const idleRuns = 9
	costs.whole, costs.memory, err = l.export(ctx)
	idle := make([]time.Duration, idleRuns)
	for i := 0; err == nil && i < idleRuns; i++ {
		idle[i], _, err = l.export(ctx)
	}
	slices.Sort(idle)
	costs.idle = percentile(idle, 50)
	return costs, errors.Join(err, os.RemoveAll(l.tablesDir()))
}

func (l *fullLedger) tablesDir() string { return filepath.Join(l.dir, "tables") }

func (l *fullLedger) export(ctx context.Context) (took time.Duration, peakMemory uint64, err error) {
	command := l.command(ctx, "ledger", "export", "bench", "--data-dir", l.nodes[0].dir, "--to", l.tablesDir())
	began := time.Now()
	if err := command.Start(); err != nil {
		return 0, 0, err
	}
	ended := make(chan error, 1)
	go func() { ended <- command.Wait() }()
	for {
		select {
		case err := <-ended:
			if err != nil {
				return 0, 0, fmt.Errorf("coffer ledger export: %w", err)
			}
			return time.Since(began), peakMemory, nil
		case <-time.After(20 * time.Millisecond):
			peakMemory = max(peakMemory, memory(command.Process.Pid))
		}
	}
}

// besideExports measures single postings in turns without and with an export that begins anew.
func (l *fullLedger) besideExports(ctx context.Context) (figure, error) {
	singles := l.bank.singles()
	singles.stream = func() stream { return l.bankPostings("") }
	rates := map[bool]float64{}
	for _, isBeside := range []bool{false, true, true, false, true, false, false, true} {
		loaded, end := context.WithCancel(ctx)
		exported := make(chan error, 1)
		go func() {
			var err error
			for isBeside && err == nil {
				_, _, err = l.export(loaded)
				err = errors.Join(err, os.RemoveAll(l.tablesDir()))
			}
			if loaded.Err() != nil {
				err = nil // The end of the turn has killed it.
			}
			exported <- err
		}()
		m, err := l.transfer(ctx, singles)
		end()
		if err := errors.Join(err, <-exported); err != nil {
			return figure{}, err
		}
		rates[isBeside] += m.perSecond / 4
	}
	note := fmt.Sprintf("%s/s against %s/s", whole(rates[true]), whole(rates[false]))
	return figure{what: "single postings beside an export, rate", value: finite(rates[true] / rates[false]), unit: "x", atLeast: 0.9, note: note}, nil
}
