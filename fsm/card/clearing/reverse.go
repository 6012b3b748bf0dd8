package clearing

import (
	"coffer/fsm"
	"coffer/fsm/wallet/account"
)

// Reverse gives back some or all of a hold, by an amount in the merchant's currency. Of what is
// no longer held it changes nothing.
var Reverse = fsm.Command[Message, Answer]{Name: "clearing.reverse/1", Rejects: fsm.Rejections{account.ErrReference, ErrMessage}}

func reverse(ctx *fsm.Context, m *Message, p *payment) (_ Posting, err error) {
	if p == nil || !p.stage().holds() {
		return Posting{}, nil
	}
	part := p.Card.Open
	if m.Money.Amount < part.Original {
		if part, err = p.claimed(ctx, m); err != nil {
			return Posting{}, err
		}
	}
	return Posting{}, p.release(ctx, part)
}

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
