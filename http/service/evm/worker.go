package evm

import (
	"context"
	"errors"
	"sync"
	"time"

	"coffer/fsm"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/http/api/clock"
)

// A fresh transaction is looked for more often than the chain is polled: somebody waits for it,
// and the next block has room for its successor.
const (
	freshFor  = 15 * time.Second
	freshPoll = 250 * time.Millisecond
)

// mostPollsSkipped bounds the pause after failures, which grows with each of them.
const mostPollsSkipped = 8

// worker serves one customer at one URL. What it remembers saves calls; losing it loses nothing.
type worker struct {
	rail     *Rail
	lead     Lead
	observer Observer
	customer string
	sources  *sources

	node       client
	round      *round          // of the last pass
	due        time.Time       // the next pass joins no round that began before this time
	countedAt  hotwallet.Block // at which the wallets were last reported
	scanner    scanner
	attempts   map[slotKey]attempt
	noOracle   bool // the chain is no rollup of the OP Stack
	reportedAt time.Time
	failures   int                 // passes in a row
	lags       int                 // passes in a row that have ended below the head
	unanswered int                 // questions in a row for the finalized block
	tagless    int                 // answers in a row that there is no such block
	alerted    []hotwallet.Problem // of which the operator has heard
}

// pass is one round of a worker: read the chain, sign, send.
type pass struct {
	*worker
	books
	head      header
	finality  finality
	market    func() (market, error) // asks once
	bodies    map[uint64]body
	receipts  ahead[receipt]
	confirmed map[uint64]hotwallet.Block // in which nonces were used

	found    map[hotwallet.Code]bool // problems that are there, or certainly not
	waits    []hotwallet.Wait
	refusals []hotwallet.Wait
	reported bool // the wallets
	hasTurn  bool // see source.join
	more     bool // there is more to do at once
}

func newWorker(r *Rail, lead Lead, o Observer, customer string, all *sources) *worker {
	return &worker{rail: r, lead: lead, observer: o, customer: customer, sources: all, scanner: scanner{span: maxSpan}}
}

func (w *worker) work(ctx context.Context, wake <-chan struct{}) {
	for ctx.Err() == nil {
		await(ctx, w.pass(ctx), wake)
	}
	if w.node.source != nil {
		w.node.source.leave(w)
	}
}

// pass does what is due and says when to come again.
func (w *worker) pass(ctx context.Context) time.Duration {
	p := &pass{worker: w, bodies: map[uint64]body{}, confirmed: map[uint64]hotwallet.Block{}, found: map[hotwallet.Code]bool{}}
	p.market = sync.OnceValues(func() (market, error) { return p.askMarket(ctx) })
	if p.load(ctx) != nil {
		return time.Second // the node stops, or says why itself
	}
	p.found[hotwallet.KeysMissing] = p.lacksKeys
	err := p.serve(ctx)
	switch {
	case ctx.Err() != nil:
		return 0
	case errors.Is(err, hotwallet.ErrStale): // somebody has paused or cancelled meanwhile
		return p.plan(min(p.poll, freshPoll))
	}
	p.conclude(ctx, err)
	return p.plan(p.rest())
}

// earliness is how much before its time a pass may take the answers of another. Timers for the same instant differ a little.
const earliness = 10 * time.Millisecond

// plan notes when the next pass is due, and returns its argument. One that is due at once takes any newer round, so that
// customers who catch up stay together.
func (p *pass) plan(rest time.Duration) time.Duration {
	p.due = time.Time{}
	if rest > 0 {
		p.due = time.Now().Add(rest - earliness)
	}
	return rest
}

// joinRound lets the pass share its calls with those of the other customers at its URL.
func (p *pass) joinRound() error {
	if p.node.rpc == nil {
		url, err := p.rail.unseal(p.Settings.RPC)
		if err != nil {
			return err
		}
		if p.node, err = dial(url, p.rail.services.Egress); err != nil {
			return err
		}
		p.node.source = p.sources.at(url)
	}
	since := p.due
	if now := time.Now(); now.Before(since) { // The worker was woken.
		since = now
	}
	p.round, p.hasTurn = p.node.source.join(p.worker, p.Settings.Token, p.round, since)
	p.node.place = &place{round: p.round}
	return nil
}

// serve signs only when the books have reached the head, and have been compared with the wallets there.
// Stored bytes are sent whenever the
// chain is the right one.
func (p *pass) serve(ctx context.Context) error {
	if err := p.connect(ctx); err != nil {
		return err
	}
	err := p.follow(ctx)
	if errors.Is(err, errOtherChain) {
		return err
	}
	if err == nil {
		err = p.observe(ctx)
	}
	if err == nil {
		p.found[hotwallet.HistoryMissing] = false
		p.noteLag()
	}
	if err == nil && p.Read == p.head.block() && p.Read == p.countedAt && !p.lacksKeys {
		err = p.sign(ctx)
	}
	return errors.Join(err, p.broadcast(ctx))
}

func (p *pass) rest() time.Duration {
	if p.failures > 0 {
		return untilNext(min(mostPollsSkipped*p.poll, time.Duration(p.failures)*freshPoll))
	}
	if p.more {
		return 0
	}
	rest := untilNext(p.poll)
	for _, slot := range p.slots {
		if age := clock.Now(p.lead).Sub(timeOf(slot.Last().At)); age < freshFor {
			rest = min(rest, max(age/8, beat), freshPoll)
		}
	}
	return rest
}

// untilNext is the time until the clock shows the next multiple of a period. Workers that rest so wake together, and share a round.
func untilNext(period time.Duration) time.Duration {
	now := time.Now()
	return now.Truncate(period).Add(period).Sub(now)
}

// submit commits a command and reads the books anew.
func submit[In any](ctx context.Context, p *pass, command fsm.Command[In, fsm.Nothing], in In) error {
	if _, err := command.Submit(p.lead.Caller(ctx), p.lead, in); err != nil {
		return err
	}
	return p.load(ctx)
}
