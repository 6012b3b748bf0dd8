//go:build measure

package bench

import (
	"context"
	"errors"
	"regexp"
	"sync"
	"time"
)

// console is P14: the load of P1 over a long history, in turns with and without ten open
// overviews. Target: 0.97 of the rate. P30 measures the pages themselves.
var console = benchmark{id: "P14", measure: func(ctx context.Context, b *bank) ([]figure, error) {
	if err := b.fill(ctx, b.Transfers/10); err != nil {
		return nil, err
	}
	s, err := b.nodes[0].signIn(ctx)
	if err != nil {
		return nil, err
	}
	var rate, cost [2]float64
	for _, watched := range []int{0, 1, 1, 0, 0, 1, 1, 0} {
		stop := s.watch(ctx, 10*watched)
		m, err := b.transfer(ctx, b.singles())
		if err := errors.Join(err, stop()); err != nil {
			return nil, err
		}
		rate[watched], cost[watched] = rate[watched]+m.perSecond, cost[watched]+m.server
	}
	return []figure{
		{what: "single transfers beside ten screens, rate", value: rate[1] / rate[0], unit: "x", atLeast: 0.97},
		{what: "  processor time of the program for each", value: cost[1] / cost[0], unit: "x"},
	}, nil
}}

var liveEvery = regexp.MustCompile(`data-live="(\d+)"`)

// watch keeps overviews open until it is stopped.
func (s *screen) watch(ctx context.Context, screens int) (stop func() error) {
	ctx, cancel := context.WithCancel(ctx)
	failures := make([]error, screens)
	var open sync.WaitGroup
	for i := range screens {
		open.Go(func() { failures[i] = s.refresh(ctx, time.Duration(i)*200*time.Millisecond) })
	}
	return func() error {
		cancel()
		open.Wait()
		return errors.Join(failures...)
	}
}

// refresh asks for the overview as often as its script would.
func (s *screen) refresh(ctx context.Context, wait time.Duration) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(wait):
		}
		page, err := s.get("/console")
		every := liveEvery.FindSubmatch(page)
		if every == nil {
			return errors.Join(err, errors.New("the overview is not live"))
		}
		if wait, err = time.ParseDuration(string(every[1]) + "ms"); err != nil {
			return err
		}
	}
}
