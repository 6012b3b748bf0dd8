package evm

import (
	"context"
	"errors"
	"time"

	"coffer/fsm/custody"
	"coffer/fsm/product/mypayverse/hotwallet"
)

// maxUnfinal is how much older than the head the finalized block may be before that is a problem.
// Rollups need about half an hour.
const maxUnfinal = 2 * time.Hour

// taglessAnswers is how often a node must say that it lacks the tag before confirmations decide.
// One such answer may come from a server that is starting behind a load balancer.
const taglessAnswers = 3

// finality is what a pass has learned of the finalized block.
type finality struct {
	unfinal uint64            // see hotwallet.Report
	block   []hotwallet.Block // the finalized one, if the node has named it
}

// lacksTag reports whether a node has no finalized block or does not know the word. Clients say that in
// different ways. Every other error, such as a rate limit, passes.
func lacksTag(err error) bool {
	e, _ := errors.AsType[*nodeError](err)
	hasNoBlock := e != nil && e.said == "null"
	return hasNoBlock || refusal(err, "finalized block not found", "unknown block", "tag not supported",
		"unsupported block tag", "invalid argument", "invalid param", "invalid block", "invalid syntax")
}

// newestFinal returns the block that enough others have confirmed, or the finalized one if that is newer. On BNB Smart Chain
// the finalized block is hundreds of blocks newer, each of which may cost a call.
func (c client) newestFinal(ctx context.Context, chain hotwallet.Chain, head header) (header, error) {
	depth := custody.Confirmations(chain.ID)
	confirmed := below(uint64(head.Number), depth)
	if depth > 1 { // The finalized block of a development chain means nothing.
		h, err := ask[header](ctx, c, "eth_getBlockByNumber", "finalized", false)
		if err == nil && uint64(h.Number) > confirmed && h.Number <= head.Number {
			return h, nil
		}
	}
	return c.header(ctx, confirmed)
}

// askFinality never fails a pass: without an answer nothing becomes final, and payouts go on. A node
// that has once named a finalized block knows the tag, whatever it says after a restart.
// Development chains make no blocks while idle, so their finalized block would never come.
func (p *pass) askFinality(ctx context.Context) finality {
	if custody.Confirmations(p.Chain.ID) == 1 {
		return finality{}
	}
	h, err := ask[header](ctx, p.node, "eth_getBlockByNumber", "finalized", false)
	switch {
	case err == nil:
		p.tagless = 0
		p.unanswered = 0
		lagSeconds := float64(p.head.Timestamp) - float64(h.Timestamp)
		p.found[hotwallet.FinalityStalled] = lagSeconds > maxUnfinal.Seconds()
		return finality{uint64(h.Number) + 1, []hotwallet.Block{h.block()}}
	case lacksTag(err) && p.Unfinal <= 1:
		p.unanswered = 0
		p.found[hotwallet.FinalityStalled] = false
		p.tagless++
		if p.tagless < taglessAnswers {
			return finality{unfinal: 1}
		}
		return finality{}
	}
	p.unanswered++
	if p.unanswered == failureThreshold {
		p.rail.services.Logger.Warn("a node names no finalized block", "customer", p.ID, "err", err)
	}
	if p.unanswered >= failureThreshold {
		p.found[hotwallet.FinalityStalled] = true
	}
	return finality{unfinal: 1}
}
