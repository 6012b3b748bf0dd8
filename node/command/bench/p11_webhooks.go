//go:build measure

package bench

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
)

// webhooks is P11: P1 again while 20 subscriptions hear of all that both sides do, and
// then how fast a local receiver gets what has waited meanwhile. Payments come first:
// they may lose 15 %. Target for the receiver: 2,000/s on two cores.
var webhooks = benchmark{id: "P11", measure: func(ctx context.Context, b *bank) ([]figure, error) {
	alone, err := b.transfer(ctx, b.singles())
	if err != nil {
		return nil, err
	}
	var taken atomic.Int64
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		taken.Add(1)
	}))
	defer receiver.Close()
	if err := b.subscribe(ctx, receiver.URL, 20); err != nil {
		return nil, err
	}
	heard, err := b.transfer(ctx, b.singles())
	if err != nil {
		return nil, err
	}
	meanwhile := taken.Load()
	spent := b.processorSeconds()
	pause(ctx, b.Duration)
	sent := float64(taken.Load() - meanwhile)
	spent = (b.processorSeconds() - spent) * 1e6 / sent
	return []figure{
		{what: "single transfers that 20 subscriptions hear of", value: heard.perSecond, unit: "/s", atLeast: 0.85 * alone.perSecond,
			note: fmt.Sprintf("%s/s without any, %s webhooks meanwhile", number(alone.perSecond), number(float64(meanwhile)))},
		{what: "webhooks to a local receiver", value: sent / b.Duration.Seconds(), unit: "/s", atLeast: 2000,
			note: fmt.Sprintf("%.1f us of processor time each", spent)},
	}, ctx.Err()
}}

// subscribe shares so many subscriptions to everything among the owners.
func (b *bank) subscribe(ctx context.Context, url string, count int) error {
	c, err := dial(ctx, b.nodes[0].address)
	if err != nil {
		return err
	}
	defer c.close()
	for i := range count {
		if err := c.call("POST", "/api/qpaynet/webhook-subs", b.tokens[i%owners], map[string]string{"url": url}, new(any)); err != nil {
			return err
		}
	}
	return nil
}
