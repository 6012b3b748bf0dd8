package evm

import (
	"context"
	"errors"
	"time"

	"coffer/fsm"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/store"
)

var (
	errOtherChain = errors.New("the blockchain node is on another chain")
	errBehind     = &nodeError{method: "blocks", reason: "the node is behind what was read"}
)

// identify returns the node's chain and head. It fails on any other than a pinned one.
func (c client) identify(ctx context.Context, pinned hotwallet.Chain) (chain hotwallet.Chain, head header, err error) {
	if head, err = c.head(ctx); err != nil {
		return chain, head, err
	}
	if chain.ID, err = c.count(ctx, "eth_chainId"); err != nil {
		return chain, head, err
	}
	genesis, err := c.header(ctx, 0)
	chain.Genesis = genesis.Hash.Hex()
	if err == nil && pinned.ID != 0 && (chain.ID != pinned.ID || chain.Genesis != pinned.Genesis) {
		err = errOtherChain
	}
	return chain, head, err
}

// contact is what gets pinned. Reading begins at a final block from before the customer
// existed: its addresses may have got money while the node was away.
func (c client) contact(ctx context.Context, of hotwallet.Customer, chain hotwallet.Chain, head header) (hotwallet.Contact, error) {
	start, err := c.newestFinal(ctx, chain, head)
	if err == nil {
		start, err = c.before(ctx, start, timeOf(of.CreatedAt))
	}
	if err == nil && of.Settings.Token != "" {
		chain, err = c.describe(ctx, chain, of.Settings.Token, uint64(head.Number))
	}
	return hotwallet.Contact{Customer: of.ID, Chain: chain, Start: start.block()}, err
}

// connect makes sure of the chain, and pins it at first contact.
func (p *pass) connect(ctx context.Context) (err error) {
	if err := p.joinRound(); err != nil {
		return err
	}
	var chain hotwallet.Chain
	if chain, p.head, err = p.node.identify(ctx, p.Chain); err != nil {
		return err
	}
	if p.Chain.ID != 0 && (p.Chain.TokenKnown || p.Settings.Token == "") {
		return nil
	}
	contact, err := p.node.contact(ctx, p.Customer, chain, p.head)
	if err != nil {
		return err
	}
	p.reportedAt = time.Time{}
	return submit(ctx, p, hotwallet.Pin, contact)
}

// follow takes the books back to the node's branch. A node that only lags, however far, takes nothing back.
func (p *pass) follow(ctx context.Context) error {
	head := p.head.block()
	if head == p.Read {
		return nil
	}
	if head.Number >= p.Read.Number {
		if there, err := p.node.has(ctx, p.Read); there || err != nil {
			return missing(err)
		}
	}
	shared, err := p.sharedBlock(ctx)
	if err != nil {
		return err
	}
	// The node may have become another one in the middle of this pass.
	if _, p.head, err = p.node.identify(ctx, p.Chain); err != nil {
		return err
	}
	p.reportedAt = time.Time{}
	return submit(ctx, p, hotwallet.Rewind, hotwallet.Fork{Customer: p.ID, From: p.Read, To: shared})
}

// sharedBlock is the newest checkpoint that the node has below one that it has replaced.
func (p *pass) sharedBlock(ctx context.Context) (hotwallet.Block, error) {
	var checkpoints []hotwallet.Block
	err := p.lead.Read(ctx, fsm.Stale, func(v *store.View) error {
		checkpoints = hotwallet.Checkpoints(v, p.ID)
		return nil
	})
	if err != nil {
		return p.Read, err
	}
	replaced := uint64(p.head.Number) >= p.Read.Number
	for _, b := range checkpoints {
		if b.Number > uint64(p.head.Number) {
			continue
		}
		there, err := p.node.has(ctx, b)
		if err != nil || there && replaced {
			return b, missing(err)
		}
		if there {
			break
		}
		replaced = true
	}
	if replaced {
		return p.Read, errOtherChain
	}
	return p.Read, errBehind
}

func timeOf(t store.Time) time.Time { return time.UnixMicro(int64(t)) }
