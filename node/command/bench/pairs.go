//go:build measure

package bench

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"slices"

	"coffer/node/exit"
)

// compare measures two builds in turns, A B A B A B, and prints every figure
// with the ratio of the medians: a shared machine swings by a tenth within
// minutes, so only pairs are fair.
func (o options) compare(ctx context.Context, chosen []benchmark, w io.Writer) error {
	fmt.Fprintf(w, "A = %s\nB = %s\n", o.Program, o.Against)
	for _, b := range chosen {
		if lacks(ctx, o.Program, b.verb) || lacks(ctx, o.Against, b.verb) {
			_, _ = fmt.Fprintf(w, "%-9s skipped: one of the builds has no `coffer %s`\n", b.id, b.verb)
			continue
		}
		turns, err := o.takeTurns(ctx, b)
		if errors.Is(err, errSkipped) {
			_, _ = fmt.Fprintln(w, err)
			continue
		}
		if err != nil {
			return err
		}
		for i, f := range turns[0][0] {
			a, all := median(turns[0], i)
			other, others := median(turns[1], i)
			fmt.Fprintf(w, "%-9s %-52s %-3s A %s  B %s  A/B %.2f x\n", b.id, f.what, f.unit, all, others, a/other)
		}
	}
	return nil
}

// takeTurns returns the figures of each turn of each build.
func (o options) takeTurns(ctx context.Context, b benchmark) (turns [2][][]figure, err error) {
	for range o.Pairs {
		for side, program := range []string{o.Program, o.Against} {
			figures, err := o.measure(ctx, b, program)
			if err != nil {
				return turns, fmt.Errorf("%s of %s: %w", b.id, program, err)
			}
			turns[side] = append(turns[side], figures)
		}
	}
	return turns, nil
}

// lacks tells whether a program takes a verb for a mistake of usage.
func lacks(ctx context.Context, program, verb string) bool {
	var ended *exec.ExitError
	return verb != "" && errors.As(exec.CommandContext(ctx, program, verb, "--help").Run(), &ended) && ended.ExitCode() == exit.ExitUsage
}

// median of the figure at one place of each turn, and all of them in their order.
func median(turns [][]figure, place int) (middle float64, all string) {
	var values []float64
	for _, figures := range turns {
		values = append(values, figures[place].value)
		all += fmt.Sprintf("%10s", number(figures[place].value))
	}
	slices.Sort(values)
	return (values[(len(values)-1)/2] + values[len(values)/2]) / 2, all
}
