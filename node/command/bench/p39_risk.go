//go:build measure

package bench

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"time"
)

// riskModels is P39: coffer risk train on one charge for 100 of --transfers and on ten times as many, and then the
// charges of P12 in turns without and with that model. It is installed as a shadow, which does all the work of a
// deciding one and declines nothing. Targets: at most 12 times as long, and at most 1.15 times the processor time.
var riskModels = benchmark{id: "P39", verb: "risk", measure: func(ctx context.Context, b *bank) ([]figure, error) {
	const minCharges = 10_000
	charges := max(minCharges, int(b.Transfers/100))
	small, _, err := b.train(ctx, charges)
	if err != nil {
		return nil, err
	}
	large, model, err := b.train(ctx, 10*charges)
	if err != nil {
		return nil, err
	}
	scored, err := b.chargesWithModel(ctx, model)
	return []figure{scored, {
		what: "training on ten times the charges, time", value: finite(large.Seconds() / small.Seconds()), unit: "x", atMost: 12,
		note: fmt.Sprintf("%.2f s for %s charges against %.2f s", large.Seconds(), whole(float64(10*charges)), small.Seconds()),
	}}, err
}}

// train returns the median time of three trainings on so many made-up charges, and the file of the model.
func (b *bank) train(ctx context.Context, charges int) (took time.Duration, model string, err error) {
	file := filepath.Join(b.dir, "charges.csv")
	err = os.WriteFile(file, madeUpCharges(charges), 0o600)
	if err != nil {
		return 0, "", err
	}
	var times []time.Duration
	var text []byte
	for range 3 {
		began := time.Now()
		text, err = b.command(ctx, "risk", "train", file, "--currency", "KZT").Output()
		if err != nil {
			return 0, "", fmt.Errorf("coffer risk train: %w", err)
		}
		times = append(times, time.Since(began))
	}
	slices.Sort(times)
	model = filepath.Join(b.dir, "model.json")
	return times[1], model, os.WriteFile(model, text, 0o600)
}

// madeUpCharges are 100 days of a bank whose customers and merchants grow with its charges. Fraud is larger than usual.
func madeUpCharges(count int) []byte {
	const firstSecond, seconds = 1_735_689_600, 100 * 24 * 60 * 60
	random := rand.New(rand.NewPCG(1, 0))
	file := []byte("time,customer,merchant,cents,fraud\n")
	for i := range int64(count) {
		fraud := random.IntN(30) / 29
		cents := (100 + random.IntN(900)) * (1 + 3*fraud)
		file = fmt.Appendf(file, "%d,%d,%d,%d,%d\n", firstSecond+i*seconds/int64(count), random.IntN(count/100), random.IntN(count/500), cents, fraud)
	}
	return file
}

func (b *bank) chargesWithModel(ctx context.Context, model string) (figure, error) {
	p, err := cardCharges(ctx, b)
	if err != nil {
		return figure{}, err
	}
	costs := map[bool]float64{}
	turns := []bool{false, true, true, false, true, false, false, true}
	for i, hasModel := range turns {
		switch {
		case hasModel:
			_, err = b.execute(ctx, "risk", "install", model, "--shadow", "--data-dir", b.nodes[0].dir)
		case i > 0 && turns[i-1]:
			_, err = b.execute(ctx, "risk", "remove", "--data-dir", b.nodes[0].dir)
		}
		if err != nil {
			return figure{}, err
		}
		m, err := b.transfer(ctx, p)
		if err != nil {
			return figure{}, err
		}
		costs[hasModel] += m.server / 4
	}
	note := fmt.Sprintf("%.1f us against %.1f us", costs[true], costs[false])
	return figure{what: "a charge with a model, processor time", value: finite(costs[true] / costs[false]), unit: "x", atMost: 1.15, note: note}, nil
}

// cardCharges is the phase of P12, on a bank whose wallets are open.
func cardCharges(ctx context.Context, b *bank) (phase, error) {
	numbers, err := b.issue(ctx)
	p := b.singles()
	p.stream = func() stream { return b.charges(numbers) }
	return p, err
}
