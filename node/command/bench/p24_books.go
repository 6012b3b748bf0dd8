//go:build measure

package bench

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"
)

// monthEnd is P24: a ledger with an account for 10 of --transfers, and in the past month first one
// transaction for each and then ten. Targets: its trial balance then takes at most 5 times as long, the
// node needs at most 1.5 times the memory while it exports the journal, and the load of P1 keeps 0.8
// of its rate beside a closing and beside an export. The first trial balance is the quickest possible,
// because an account with a single day has no row of day sums to read.
var monthEnd = benchmark{id: "P24", verb: "books", measure: func(ctx context.Context, b *bank) ([]figure, error) {
	customers := make([]string, max(1, b.Transfers/10))
	for i := range customers {
		customers[i] = "customers:" + strconv.Itoa(10_000_000+i)
	}
	l, err := b.openBooks(ctx, customers...)
	if err != nil {
		return nil, err
	}
	now := time.Now().UTC()
	month := time.Date(now.Year(), now.Month()-1, 1, 0, 0, 0, 0, time.UTC)
	var trial, journal [2]usage
	for i, days := range [2][2]int{{0, 1}, {1, 10}} {
		for day := days[0]; day < days[1] && err == nil; day++ {
			date := month.AddDate(0, 0, 3*day).Format(time.DateOnly)
			err = l.book(ctx, len(customers), func(i int) transaction { return transaction{date, "bank", customers[i], anyAmount()} })
		}
		if err == nil {
			err = b.nodes[0].stop() // A new process has nothing of the bookings in its heap.
		}
		if err == nil {
			_, err = b.restart(ctx, b.nodes[0])
		}
		if err == nil {
			trial[i], err = l.quickest(ctx, "trial-balance", "--month", month.Format("2006-01"), "--format", "csv")
		}
		if err == nil {
			journal[i], err = l.report(ctx, "journal")
		}
	}
	if err != nil {
		return nil, err
	}
	sizes := fmt.Sprintf("%s transactions against %s", whole(10*float64(len(customers))), whole(float64(len(customers))))
	figures := []figure{
		{what: "trial balance, " + sizes, value: trial[1].seconds / trial[0].seconds, unit: "x", atMost: 5,
			note: fmt.Sprintf("%.1f s against %.1f s for %s accounts", trial[1].seconds, trial[0].seconds, whole(float64(len(customers))))},
		{what: "memory in an export, " + sizes, value: journal[1].memory / journal[0].memory, unit: "x", atMost: 1.5,
			note: fmt.Sprintf("%.0f MiB against %.0f MiB; %.1f s against %.1f s", journal[1].memory, journal[0].memory, journal[1].seconds, journal[0].seconds)},
	}
	beside, err := l.transfersBesideBooks(ctx, month)
	return append(figures, beside...), err
}}

// usage is what one command of coffer books has taken.
type usage struct {
	seconds float64
	memory  float64 // the node's highest, in MiB
}

// report runs a command of coffer books on the ledger, and drops its output.
func (l *books) report(ctx context.Context, arguments ...string) (r usage, err error) {
	command := l.command(ctx, append(append([]string{"books"}, arguments...), "--ledger", "bench", "--data-dir", l.nodes[0].dir)...)
	began, ended := time.Now(), make(chan error, 1)
	go func() { ended <- command.Run() }()
	for {
		r.memory = max(r.memory, float64(l.largestMemory())/(1<<20))
		select {
		case err = <-ended:
			if r.seconds = time.Since(began).Seconds(); err != nil {
				err = fmt.Errorf("books %s: %w", arguments[0], err)
			}
			return r, err
		case <-time.After(100 * time.Millisecond):
		}
	}
}

// quickest is the better of two reports, since the first may find cold pages.
func (l *books) quickest(ctx context.Context, arguments ...string) (usage, error) {
	first, errFirst := l.report(ctx, arguments...)
	second, errSecond := l.report(ctx, arguments...)
	return usage{seconds: min(first.seconds, second.seconds)}, errors.Join(errFirst, errSecond)
}

// transfersBesideBooks measures P1 beside exports, and beside the closings of one day after the other. Each
// counts against the phases before and after it.
func (l *books) transfersBesideBooks(ctx context.Context, month time.Time) (figures []figure, err error) {
	before, err := l.transfer(ctx, l.singles())
	day := month.AddDate(-5, 0, 0) // Any day takes as long, and a small ledger closes many.
	for _, work := range []struct {
		what string
		once func(loaded context.Context) error
	}{
		{"an export", func(loaded context.Context) error {
			_, err := l.report(loaded, "journal")
			if loaded.Err() != nil {
				return nil // It was stopped with the load.
			}
			return err
		}},
		{"a closing", func(context.Context) error {
			day = day.AddDate(0, 0, 1)
			_, err := l.report(ctx, "close", "--through", day.Format(time.DateOnly))
			return err
		}},
	} {
		if err != nil {
			return nil, err
		}
		beside, _, errBeside := l.beside(ctx, work.once)
		after, errAfter := l.transfer(ctx, l.singles())
		figures = append(figures, figure{
			what: "single transfers beside " + work.what + ", rate", value: 2 * beside.perSecond / (before.perSecond + after.perSecond),
			unit: "x", atLeast: 0.8, phases: []measured{before, beside, after},
		})
		before, err = after, errors.Join(errBeside, errAfter)
	}
	return figures, err
}
