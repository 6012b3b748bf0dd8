package clearing

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet/account"
)

// unbookable is all that refuses a fact: none of it is about the state of a card or an account.
var unbookable = fsm.Rejections{account.ErrReference, ErrMessage, account.ErrCurrency, ledger.ErrTooLarge}

// Clear posts what a merchant claims, whatever was held and whatever has become of card and account.
var Clear = fsm.Command[Message, Answer]{Name: "clearing.clear/1", Rejects: unbookable}

func clearPayment(ctx *fsm.Context, m *Message, p *payment) (Posting, error) {
	if p != nil && p.stage() == Deciding { // it has happened, so there is nothing left to decide
		if err := p.hold(ctx); err != nil {
			return Posting{}, err
		}
		p.answered(ctx)
	}
	if p == nil || !p.stage().takes(cleared) {
		return clearAlone(ctx, m, p)
	}
	part, err := p.claimed(ctx, m)
	if err != nil {
		return Posting{}, err
	}
	return p.capture(ctx, m, part)
}

// clearAlone posts on a record of its own: an authorization that held nothing stays what it was.
func clearAlone(ctx *fsm.Context, m *Message, unapproved *payment) (Posting, error) {
	of := account.Purchase
	if unapproved != nil && unapproved.Type == account.Withdrawal {
		of = account.Withdrawal
	}
	p, err := m.alone(ctx, of)
	if err != nil {
		return Posting{}, err
	}
	p.Card.Foreign = p.Card.Foreign || unapproved != nil && unapproved.Card.Foreign
	return p.capture(ctx, m, p.Card.Asked)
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

// capture posts a part. Charges are those of all that is cleared, so a fixed one is paid once.
func (p *payment) capture(ctx *fsm.Context, m *Message, part account.Part) (Posting, error) {
	c := &p.Card
	if c.Captured = c.Captured.Plus(part); max(c.Captured.Original, c.Captured.Billed) > ledger.MaxAmount {
		return Posting{}, ledger.ErrTooLarge
	}
	paid, next := c.Charged.Total(), partlyCleared
	c.Charged = account.ChargesOf(ctx, p.Type, c.Foreign, c.Captured.Billed)
	if !m.Partial || !p.take(part) {
		c.Open, next = account.Part{}, cleared
	}
	if err := p.advance(ctx, next); err != nil {
		return Posting{}, err
	}
	return p.post(ctx, m.Reference, Step{m.Money, part.Billed, c.Charged.Total() - paid})
}

var bookings = map[account.Type]struct {
	movement account.Movement
	event    string
}{
	account.Purchase:   {account.Purchased, PostedEvent},
	account.Withdrawal: {account.Withdrawn, PostedEvent},
	account.Refund:     {account.Refunded, RefundedEvent},
}

// post moves the money of a step, and tells of it.
func (p *payment) post(ctx *fsm.Context, reference string, s Step) (Posting, error) {
	how := bookings[p.Type]
	if err := p.Post(ctx, account.Posting{Movement: how.movement, Amount: s.Billed, Charges: s.Charges, Reference: reference, Original: s.Money}); err != nil {
		return Posting{}, err
	}
	p.Save(ctx)
	p.publish(ctx, how.event, s)
	return Posting{p.Number, p.UUID(), p.Card.Number, s.Money, account.Money{Amount: s.Billed, Currency: p.Currency}, s.Charges}, nil
}
