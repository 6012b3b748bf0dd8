package evm

import (
	"context"
	"slices"
	"sync"
	"time"
)

// A pass relies on the order of its calls. It reads the head, then what the blocks up to it contain, and then confirms that the
// head is still on the chain. So a pass takes the answer to another's call only if that call began after its own previous one
// had ended. Each pass then sees what it could have seen by calling alone. Idle customers ask the same questions in the
// same order, and so share all of them.

// round holds the calls of the passes that read one source at about the same time.
type round struct {
	began       time.Time
	tokens      []string // of all customers of the source, sorted
	isTurnTaken bool     // guarded by the source

	mu    sync.Mutex
	steps uint64             // counts the beginnings and ends of calls, to put them in order
	calls map[string][]*call // by question, oldest first
}

func newRound(tokens []string) *round {
	return &round{began: time.Now(), tokens: tokens, calls: map[string][]*call{}}
}

// call is one question to the node. Nobody may change its answer, because many passes read it.
type call struct {
	began, ended uint64 // steps of the round
	done         chan struct{}
	answer       any
	err          error
}

// place is how far one pass has come in a round. Its fields are guarded by the round.
type place struct {
	*round
	after     uint64 // the pass takes only calls that began after this step
	reached   uint64 // the step at which the last of its calls ended
	unordered int    // above zero while its calls need no order among themselves
}

// share returns the answer to a question. It calls ask unless another pass has asked late enough.
func (p *place) share(ctx context.Context, question string, ask func() (any, error)) (any, error) {
	c, isOurs := p.find(question)
	if isOurs {
		c.answer, c.err = ask()
		p.end(c)
	}
	select {
	case <-c.done:
		p.pass(c)
		return c.answer, c.err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (p *place) find(question string) (c *call, isNew bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	earlier := p.calls[question]
	if at := slices.IndexFunc(earlier, func(c *call) bool { return c.began > p.after }); at >= 0 {
		return earlier[at], false
	}
	p.steps++
	c = &call{began: p.steps, done: make(chan struct{})}
	p.calls[question] = append(earlier, c)
	return c, true
}

func (p *place) end(c *call) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.steps++
	c.ended = p.steps
	close(c.done)
}

// pass moves the place behind a call that has ended.
func (p *place) pass(c *call) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.reached = max(p.reached, c.ended)
	if p.unordered == 0 {
		p.after = p.reached
	}
}

// inAnyOrder lets the calls until the returned function be answered in any order among themselves. It does nothing outside a round.
func (p *place) inAnyOrder() (end func()) {
	if p == nil {
		return func() {}
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.unordered++
	return func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.unordered--
		if p.unordered == 0 {
			p.after = p.reached
		}
	}
}

// contracts returns the address of a filter for a token's logs. It names the tokens of all customers in the round, so that one
// call serves them all.
func (p *place) contracts(token string) any {
	if p == nil || len(p.tokens) == 1 || !slices.Contains(p.tokens, token) {
		return token
	}
	return p.tokens
}
