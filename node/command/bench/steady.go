//go:build measure

package bench

import (
	"context"
	"slices"
	"time"
)

// steady sends requests by the clock for one phase, so many a second, and
// returns their sorted latencies. Each counts from when it was due, so a stall hides nothing.
func (b *bank) steady(ctx context.Context, perSecond int, of func() stream) ([]time.Duration, error) {
	ctx, cancel := context.WithTimeout(ctx, b.Duration+patience)
	defer cancel()
	streams := make([]stream, b.Clients)
	for i := range streams {
		streams[i] = of()
	}
	interval, from := time.Second/time.Duration(perSecond), time.Now().Add(100*time.Millisecond) // all have connected by then
	if b.served {
		from = from.Add(min(warmUp, b.Duration)) // The handshakes of TLS would otherwise be the slowest hundredth.
	}
	latencies := make([]time.Duration, b.Duration/interval)
	err := b.each(ctx, len(latencies), func(c *client, i int) error {
		request, wanted := streams[i%b.Clients]()
		due := from.Add(time.Duration(i) * interval)
		pause(ctx, time.Until(due))
		err := c.expect(request, wanted)
		latencies[i] = time.Since(due)
		return err
	})
	slices.Sort(latencies)
	return latencies, err
}
