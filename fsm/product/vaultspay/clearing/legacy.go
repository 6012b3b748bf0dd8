package clearing

import (
	"cmp"
	"coffer/fsm"
	"coffer/fsm/product/vaultspay/account"
)

// legacyKeepsNoTotals reports whether each clearing, reversal and refund was booked on its own, so that their order mattered
// and their roundings added up. That was so in version 1.
func legacyKeepsNoTotals(ctx *fsm.Context) bool { return ctx.Version < 2 }

// legacyClear is the clearing of version 1.
func legacyClear(ctx *fsm.Context, m *Message, p *payment) (Posting, error) {
	if p == nil || !p.stage().takes(cleared) {
		return clearAlone(ctx, m, p)
	}
	part, err := p.claimed(ctx, m)
	if err != nil {
		return Posting{}, err
	}
	return p.capture(ctx, m, part)
}

// clearAlone is how version 1 posts a clearing without an approved authorization.
func clearAlone(ctx *fsm.Context, m *Message, unapproved *payment) (Posting, error) {
	p, err := m.forced(ctx, unapproved)
	if err != nil {
		return Posting{}, err
	}
	return p.capture(ctx, m, p.Card.Asked)
}

// legacyReverse is the reversal of version 1.
func (p *payment) legacyReverse(ctx *fsm.Context, m *Message) (err error) {
	if !p.stage().holds() {
		return nil
	}
	part := p.Card.Open
	if m.Money.Amount < part.Original {
		if part, err = p.claimed(ctx, m); err != nil {
			return err
		}
	}
	return p.release(ctx, part)
}

// release gives back a part of the hold for legacyReverse.
func (p *payment) release(ctx *fsm.Context, part account.Part) (err error) {
	open, held := p.Card.Open, p.Held
	stays := p.take(part)
	if !stays && p.stage() == Deciding { // the network has stopped waiting
		return p.settle(ctx, ByTimeout, false)
	}
	part = open.Less(p.Card.Open)
	p.Card.Reversed += part.Billed
	if stays {
		err = p.advance(ctx, partlyReversed)
	} else {
		err = p.end(ctx, reversed)
	}
	p.publish(ctx, ReversedEvent, Step{p.original(part), part.Billed, max(0, held-p.Held-part.Billed)})
	return err
}

// claimed is the part that a message means. One without an amount is given all that is open.
func (p *payment) claimed(ctx *fsm.Context, m *Message) (account.Part, error) {
	open := p.Card.Open
	switch {
	case m.Money.Amount > 0:
		return p.price(ctx, m)
	case open.Billed == 0:
		return open, errNoAmount
	}
	m.Money, open.Billed = p.original(open), cmp.Or(m.Billed, open.Billed)
	return open, nil
}

// legacyForcesWithoutTerms reports whether the clearing of an authorization that was not approved took over neither its
// account nor its rates. That was so in version 1.
func legacyForcesWithoutTerms(ctx *fsm.Context) bool { return ctx.Version < 2 }

// legacyForgetsEarlyMessages reports whether a message that overtook its authorization was not remembered for it. That was
// so in version 1.
func legacyForgetsEarlyMessages(ctx *fsm.Context) bool { return ctx.Version < 2 }

// legacyKeepsDisputeAmount reports whether a dispute kept what it had credited when the merchant refunded the same money.
// That was so in version 1.
func legacyKeepsDisputeAmount(ctx *fsm.Context) bool { return ctx.Version < 2 }

// legacyKeepsNoMoreRefunds reports whether as many refunds wait for an authorization as were remembered before version 6.
func legacyKeepsNoMoreRefunds(ctx *fsm.Context, e *early) bool {
	return ctx.Version < 6 && len(e.Refunds) >= maxEarly
}
