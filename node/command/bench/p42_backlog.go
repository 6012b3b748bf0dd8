//go:build measure

package bench

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"sync/atomic"
	"time"
)

// webhookBacklog is P42: a tenth of --transfers piles up as events behind a closed port, which then opens. The leader is
// killed halfway through each of the two. It fails unless every event arrives. Target: no node exceeds --max-memory.
var webhookBacklog = benchmark{id: "P42", verb: "ledger", cluster: true, empty: true, measure: func(ctx context.Context, b *bank) ([]figure, error) {
	ctx, cancel := context.WithCancel(ctx) // This ends the watching of memory.
	defer cancel()
	s, errShop := b.openShop(ctx)
	port, errPort := freePorts(1)
	if err := errors.Join(errShop, errPort); err != nil {
		return nil, err
	}
	p := &pile{shop: s, events: max(2, int(b.Transfers/10)), address: loopback(port), receiver: eventReceiver{ids: map[string]bool{}}}
	for _, n := range b.nodes {
		p.watch(ctx, n)
	}
	var lastEarlier string
	for event, err := range s.api.Events(ctx, "") {
		if err != nil {
			return nil, err
		}
		lastEarlier = event.ID
	}
	if err := p.build(ctx); err != nil {
		return nil, err
	}
	fmt.Fprintf(os.Stderr, "  %s events wait\n", whole(float64(p.events)))
	began := time.Now()
	if err := p.drain(ctx); err != nil {
		return nil, err
	}
	figures := p.figures(time.Since(began))
	return figures, p.receiver.check(s.api.Events(ctx, lastEarlier))
}}

// pile is the backlog of one webhook.
type pile struct {
	*shop
	events   int
	address  string // of the receiver, which listens only during drain
	receiver eventReceiver
	peaks    []*atomic.Uint64 // the highest memory of each process that a node has had
}

func (p *pile) watch(ctx context.Context, n *node) {
	current := *n // A restart gives n another process.
	p.peaks = append(p.peaks, current.watchMemory(ctx))
}

func (p *pile) build(ctx context.Context) error {
	hook, err := p.api.AddWebhook(ctx, "http://"+p.address)
	if err != nil {
		return err
	}
	if err := p.post(ctx, p.events/2); err != nil {
		return err
	}
	if err := p.changeLeader(ctx); err != nil {
		return err
	}
	if err := p.post(ctx, p.events-p.events/2); err != nil {
		return err
	}
	waiting, err := p.backlogOf(ctx, hook.ID)
	if err == nil && waiting != int64(p.events) {
		err = fmt.Errorf("the webhook says that %d events wait, of %d", waiting, p.events)
	}
	return err
}

// drain asks for nothing to be sent again. It books one more posting, because in a small pile every
// event may have failed twice, and only a success ends the long pause after that.
func (p *pile) drain(ctx context.Context) error {
	listener, err := net.Listen("tcp", p.address)
	if err != nil {
		return err
	}
	server := &http.Server{Handler: &p.receiver}
	go func() { _ = server.Serve(listener) }() // If it fails, events are missing.
	defer func() { _ = server.Close() }()
	if err := p.post(ctx, 1); err != nil {
		return err
	}
	if err := p.receiver.await(ctx, p.events/2); err != nil {
		return err
	}
	if err := p.changeLeader(ctx); err != nil {
		return err
	}
	return p.receiver.await(ctx, p.events+1)
}

// changeLeader kills the leader, and starts it again once another node leads.
func (p *pile) changeLeader(ctx context.Context) error {
	if len(p.nodes) < 3 {
		return errors.New("a change of leader needs three nodes")
	}
	killed, err := p.leader(ctx)
	if err != nil {
		return err
	}
	killed.kill()
	survivors := cluster{nodes: p.others(killed)}
	if _, err := survivors.leader(ctx); err != nil {
		return err
	}
	if err := p.start(killed); err != nil {
		return err
	}
	p.watch(ctx, killed)
	return killed.ready(ctx)
}

func (p *pile) figures(took time.Duration) []figure {
	var highest uint64
	for _, peak := range p.peaks {
		highest = max(highest, peak.Load())
	}
	arrived, repeats := p.receiver.counts()
	return []figure{
		{what: "distinct events that have arrived", value: float64(arrived), atLeast: float64(p.events + 1), note: fmt.Sprintf("%d repeats", repeats)},
		{what: "  their rate, with a change of leader", value: float64(arrived) / took.Seconds(), unit: "/s", note: fmt.Sprintf("%.0f s", took.Seconds())},
		{what: "anonymous memory of a node, highest", value: float64(highest) / (1 << 20), unit: "MiB", atMost: defaultMaxMemoryMiB},
	}
}
