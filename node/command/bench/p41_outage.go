//go:build measure

package bench

import (
	"context"
	"errors"
	"fmt"
	"math"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
)

// webhookOutage is P41: postings on a cluster whose webhook fails, against those on a second cluster without a webhook.
// Each is suspended during the other's bursts, so the attempts to send burden only their own side. Target: 0.95 of the rate.
var webhookOutage = benchmark{id: "P41", verb: "ledger", cluster: true, empty: true, measure: func(ctx context.Context, b *bank) ([]figure, error) {
	twin := &bank{options: b.options, cluster: cluster{program: b.program, dir: filepath.Join(b.dir, "twin")}}
	defer twin.kill()
	if err := os.Mkdir(twin.dir, 0o700); err != nil {
		return nil, err
	}
	if err := twin.found(ctx, len(b.nodes)); err != nil {
		return nil, err
	}
	first, errFirst := b.openShop(ctx)
	second, errSecond := twin.openShop(ctx)
	port, errPort := freePorts(1)
	if err := errors.Join(errFirst, errSecond, errPort); err != nil {
		return nil, err
	}
	closed := "http://" + loopback(port)
	failing := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusInternalServerError) }))
	defer failing.Close()
	var figures []figure
	for _, o := range []outage{
		{"single postings behind a closed port, rate", closed, 1},
		{"single postings behind status 500, rate", failing.URL, 1},
		{"batches behind a closed port, rate", closed, smallBatch},
		{"batches behind status 500, rate", failing.URL, smallBatch},
	} {
		f, err := o.compare(ctx, first, second)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", o.what, err)
		}
		figures = append(figures, f)
	}
	return figures, nil
}}

// outage is one kind of dead receiver under one kind of load.
type outage struct {
	what, url string
	rows      int // postings in a request
}

// compare gives each cluster the webhook once. A sample joins a block of each turn, which cancels a difference between the clusters.
func (o outage) compare(ctx context.Context, first, second *shop) (figure, error) {
	turn, err := o.runTurn(ctx, first, second)
	if err != nil {
		return figure{}, err
	}
	swapped, err := o.runTurn(ctx, second, first)
	if err != nil {
		return figure{}, err
	}
	var rates, ratios []float64
	for i := range turn {
		with := math.Sqrt(turn[i][0].rate() * swapped[i][0].rate())
		without := math.Sqrt(turn[i][1].rate() * swapped[i][1].rate())
		rates = append(rates, with)
		ratios = append(ratios, with/without)
	}
	rate, _ := geometricMean(rates)
	ratio, spread := geometricMean(ratios)
	note := fmt.Sprintf("95 %%: %.3f to %.3f; %s/s against %s/s", ratio/spread, ratio*spread, whole(rate), whole(rate/ratio))
	return figure{what: o.what, value: ratio, unit: "x", atLeast: 0.95, note: note}, nil
}

// runTurn measures while one shop has the webhook. It fails unless the leader has tried to send, and events have piled up.
func (o outage) runTurn(ctx context.Context, with, without *shop) ([][2]sample, error) {
	hook, err := with.api.AddWebhook(ctx, o.url)
	if err != nil {
		return nil, err
	}
	blocks, err := runBlocks(ctx, [2]*contestant{o.contestantOf(with), o.contestantOf(without)})
	if err != nil {
		return nil, err
	}
	if _, err := with.backlogOf(ctx, hook.ID); err != nil {
		return nil, err
	}
	return blocks, with.api.RemoveWebhook(ctx, hook.ID)
}

func (o outage) contestantOf(s *shop) *contestant {
	next := func() transaction { return between(s.customers) }
	load := s.single(next)
	if o.rows > 1 {
		load.weight = o.rows
		load.stream = func() stream { return s.batches(o.rows, next) }
	}
	return &contestant{bank: s.bank, load: load}
}

// runBlocks loads two sides for about --duration in all, and leaves both running.
func runBlocks(ctx context.Context, sides [2]*contestant) (blocks [][2]sample, err error) {
	ctx, cancel := context.WithCancel(ctx) // This closes the connections.
	defer cancel()
	for _, side := range sides {
		defer func() { _ = side.wake() }()
		if err := side.connect(ctx, workload{}); err != nil {
			return nil, err
		}
	}
	for range max(1, sides[0].Duration/(2*burstsInBlock*burstLength)) {
		block, err := runBlock(ctx, sides, 0)
		if err != nil {
			return nil, err
		}
		blocks = append(blocks, block)
	}
	return blocks, nil
}
