//go:build measure

package bench

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"
)

const (
	// pageTarget is the most processor time that one page of the console may take.
	pageTarget = 100 * time.Millisecond
	// pagesListed is how many of the slowest pages get a figure of their own.
	pagesListed = 25
)

// pages is P30: the node's processor time for each page of the console, in the back office that
// fillBackOffice makes. Target: 100 ms for the slowest.
var pages = benchmark{id: "P30", verb: "ledger", environment: backOfficeEnvironment, measure: func(ctx context.Context, b *bank) ([]figure, error) {
	costs, err := b.measurePages(ctx)
	if err != nil {
		return nil, err
	}
	return pageFigures(costs), nil
}}

// measurePages fills the bank, and returns the cost of every address that a walk through the console finds.
func (b *bank) measurePages(ctx context.Context) ([]pageCost, error) {
	if err := b.fillBackOffice(ctx); err != nil {
		return nil, err
	}
	s, err := b.nodes[0].signIn(ctx)
	if err != nil {
		return nil, err
	}
	w := newWalk(s, b.nodes[0].pid())
	w.awaitRest(ctx, min(b.Duration, 2*time.Second))
	return w.run(ctx, typedAddresses())
}

// pageFigures begins with the verdict on all pages. The slowest follow, each with its most costly address.
func pageFigures(costs []pageCost) []figure {
	slices.SortStableFunc(costs, func(a, b pageCost) int { return cmp.Compare(b.usual, a.usual) })
	var figures []figure
	listed, missed := map[string]bool{}, 0
	for _, c := range costs {
		page := pageOf(c.address)
		if listed[page] {
			continue
		}
		listed[page] = true
		if c.usual > pageTarget {
			missed++
		}
		figures = append(figures, figure{
			what: "  " + page, value: millis(c.usual), unit: "ms", atMost: millis(pageTarget),
			note: fmt.Sprintf("at first %.0f ms, %d KiB: %s", millis(c.first), c.size>>10, c.address),
		})
	}
	verdict := figure{
		what: "processor time of the slowest page", value: millis(costs[0].usual), unit: "ms", atMost: millis(pageTarget),
		note: fmt.Sprintf("%d of %d pages miss the target; %d addresses", missed, len(listed), len(costs)),
	}
	return append([]figure{verdict, brokenLinks(costs)}, figures[:min(len(figures), pagesListed)]...)
}

// brokenLinks counts the addresses that were not answered with 200, and names them. What lies behind them is not measured.
func brokenLinks(costs []pageCost) figure {
	var addresses []string
	for _, c := range costs {
		if c.broken {
			addresses = append(addresses, c.address)
		}
	}
	return figure{what: "broken links", value: float64(len(addresses)), note: strings.Join(addresses, " ")}
}
