package clearing

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
)

// Reverse gives back some or all of a hold or of a withdrawal, by an amount in the merchant's
// currency. What a clearing has claimed by its amount stays posted. A reversal that overtakes
// its authorization waits for it, and is answered with the stage Unasked.
var Reverse = fsm.Command[Message, Answer]{
	Name: "clearing.reverse/1", Rejects: fsm.Rejections{account.ErrReference, ErrMessage, ledger.ErrTooLarge},
	Words: fsm.Words{Title: "Card reversal"},
}

// reverseOrWait is the handler of Reverse.
func reverseOrWait(ctx *fsm.Context, m Message) (Answer, error) {
	tenant := ctx.Actor.Tenant
	if _, used := receipts.Find(ctx, tenant, m.Reference); used || !m.overtakes(ctx) {
		return once(reverse)(ctx, m)
	}
	if err := m.awaitReversal(ctx); err != nil {
		return Answer{}, err
	}
	kept := receipt{WaitsSince: ctx.Now}
	receipts.Keep(ctx, tenant, m.Reference, m.Facts, kept)
	return kept.answer(ctx, tenant), nil
}

func reverse(ctx *fsm.Context, m *Message, p *payment) (_ Posting, err error) {
	if p != nil && ctx.Version >= 2 {
		return Posting{}, p.applyReversal(ctx, m.Reference, m.Money.Amount)
	}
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

// release is the reversal of version 1.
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
