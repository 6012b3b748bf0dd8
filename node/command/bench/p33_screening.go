//go:build measure

package bench

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
)

// screening is P33: what screening costs one node. It cannot be switched off again, so a second node without
// lists takes turns with it. Targets: 0.97 of the rate of P1, 1 ms for a name, and 300 MiB more.
// That includes garbage, since a node below its --max-memory lets the heap grow to five times what is in use.
var screening = benchmark{id: "P33", verb: "screening", measure: func(ctx context.Context, b *bank) ([]figure, error) {
	dir, err := os.MkdirTemp(b.Dir, "coffer-plain-")
	if err != nil {
		return nil, err
	}
	defer func() { _ = os.RemoveAll(dir) }() // What is left is only a temporary directory.
	plain := &bank{options: b.options, cluster: cluster{program: b.program, dir: dir}}
	defer plain.kill()
	for _, step := range []func(context.Context) error{
		func(ctx context.Context) error { return plain.found(ctx, 1) },
		func(ctx context.Context) error { return plain.open(ctx, b.Wallets) },
		b.importLists,
	} {
		if err := step(ctx); err != nil {
			return nil, err
		}
	}
	if _, err := b.nodes[0].awaitScreening(ctx, (*screeningStatus).isDone); err != nil {
		return nil, err
	}
	name, err := b.matchNames(ctx)
	if err != nil {
		return nil, err
	}
	figures, err := screeningCosts(ctx, plain, b)
	return append(figures, name), err
}}

func screeningCosts(ctx context.Context, plain, screened *bank) ([]figure, error) {
	const turns = 24
	var rate, cost, peak [2]float64
	for turn := range turns {
		side := (turn + 1) / 2 % 2
		b := [...]*bank{plain, screened}[side]
		m, err := b.transfer(ctx, b.singles())
		if err != nil {
			return nil, err
		}
		rate[side] += m.perSecond
		cost[side] += m.server
		peak[side] = max(peak[side], float64(m.memory)/(1<<20))
	}
	return []figure{
		{what: "single transfers with screening, rate", value: rate[1] / rate[0], unit: "x", atLeast: 0.97, note: fmt.Sprintf("processor time %.2f x", cost[1]/cost[0])},
		{what: "more memory under that load", value: peak[1] - peak[0], unit: "MiB", atMost: 300, note: fmt.Sprintf("%.0f MiB against %.0f MiB", peak[1], peak[0])},
	}, nil
}

func (b *bank) matchNames(ctx context.Context) (figure, error) {
	const names = 3000
	random := rand.New(rand.NewPCG(2, 2))
	var text strings.Builder
	text.WriteString("name\n")
	for i := range names {
		text.WriteString(madeUpName(random, 2+i%2) + "\n")
	}
	file := filepath.Join(b.dir, "names.tsv")
	if err := os.WriteFile(file, []byte(text.String()), 0o600); err != nil {
		return figure{}, err
	}
	before := b.processorSeconds()
	_, err := b.execute(ctx, "screening", "check", "--names", file, "--data-dir", b.nodes[0].dir)
	return figure{what: "processor time for a name", value: (b.processorSeconds() - before) * 1000 / names, unit: "ms", atMost: 1}, err
}
