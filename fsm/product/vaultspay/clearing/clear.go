package clearing

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
)

// unbookable is all that refuses a fact: none of it is about the state of a card or an account.
var unbookable = fsm.Rejections{account.ErrReference, ErrMessage, account.ErrCurrency, ledger.ErrTooLarge}

// Clear posts what a merchant claims, whatever was held and whatever has become of card and account.
var Clear = fsm.Command[Message, Answer]{
	Name: "clearing.clear/1", Rejects: unbookable,
	Words: fsm.Words{Title: "Card clearing"},
}

// clearOnce is the handler of Clear. It keeps the message as it was sent, before defaults are filled in.
func clearOnce(ctx *fsm.Context, sent Message) (Answer, error) {
	return once(func(ctx *fsm.Context, m *Message, p *payment) (Posting, error) {
		posting, err := clearPayment(ctx, m, p)
		if err == nil && sent.Money.Currency == "" && sent.overtakes(ctx) {
			sent.awaitCurrency(ctx)
		}
		return posting, err
	})(ctx, sent)
}

func clearPayment(ctx *fsm.Context, m *Message, p *payment) (Posting, error) {
	if p != nil && p.stage() == Deciding { // it has happened, so there is nothing left to decide
		if err := p.hold(ctx); err != nil {
			return Posting{}, err
		}
		p.answered(ctx)
	}
	if legacyKeepsNoTotals(ctx) {
		return legacyClear(ctx, m, p)
	}
	record, err := m.record(ctx, p)
	if err != nil {
		return Posting{}, err
	}
	return record.applyClearing(ctx, m)
}

// record returns where a clearing is posted. The first one without an approved authorization
// begins a record, which later messages that name the same authorization find again.
func (m *Message) record(ctx *fsm.Context, original *payment) (*payment, error) {
	if original != nil && (!original.stage().unapproved() || original.Card.Forced != 0) {
		return original.booked(ctx), nil
	}
	p, err := m.forced(ctx, original)
	if err != nil {
		return nil, err
	}
	p.Card.Totals.Kept = true
	if original != nil {
		original.Card.Forced = p.Number
		return p, original.enter(ctx, original.stage())
	}
	if m.overtakes(ctx) {
		e := earlyFor(ctx, m.Follows)
		e.Cleared = p.Number
		e.keep(ctx)
	}
	return p, nil
}

// forced begins a record of its own: an authorization that held nothing stays what it was.
func (m *Message) forced(ctx *fsm.Context, unapproved *payment) (*payment, error) {
	if !legacyForcesWithoutTerms(ctx) && unapproved != nil && unapproved.listed() && m.Money.Amount > 0 {
		p, terms := begin(ctx, &unapproved.card, unapproved.Account, unapproved.Type), &unapproved.Card
		p.Reference, p.Card = m.Reference, account.CardPayment{
			Number: terms.Number, Merchant: m.Merchant.Sealed, Original: terms.Original, Asked: terms.Asked, Refunded: terms.Refunded,
			Rate: terms.Rate, NetworkRate: terms.NetworkRate, Foreign: terms.Foreign || m.Merchant.abroad(ctx), ResponseCode: Approved,
		}
		return p, nil
	}
	of := account.Purchase
	if unapproved != nil && unapproved.Type == account.Withdrawal {
		of = account.Withdrawal
	}
	p, err := m.alone(ctx, of)
	if err != nil {
		return nil, err
	}
	p.Card.Foreign = p.Card.Foreign || unapproved != nil && unapproved.Card.Foreign
	return p, nil
}

// capture posts approved cash, and a clearing of version 1. Charges are those of all that is cleared, so a fixed one is paid once.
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
