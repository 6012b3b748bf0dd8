package clearing

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet/account"
)

// Refund posts what a merchant gives back, on a record of its own. With an authorization it
// goes to the account that has paid, and is held to what was cleared.
var Refund = fsm.Command[Message, Answer]{Name: "clearing.refund/1", Rejects: unbookable}

var errOverRefund = invalid("amount", "is more than was cleared and not refunded")

func refund(ctx *fsm.Context, m *Message, original *payment) (_ Posting, err error) {
	var p *payment
	if original == nil {
		p, err = m.alone(ctx, account.Refund)
	} else {
		p, err = original.beginRefund(ctx, m)
	}
	if err != nil {
		return Posting{}, err
	}
	p.State, p.Amount, p.Card.ResponseCode = account.Succeeded, p.Card.Asked.Billed, Approved
	return p.post(ctx, m.Reference, whole(&p.Transaction))
}

func (p *payment) beginRefund(ctx *fsm.Context, m *Message) (*payment, error) {
	part, err := p.refundable(ctx, m)
	if err != nil {
		return nil, err
	}
	if p.Card.Refunded = p.Card.Refunded.Plus(part); p.Card.Refunded.Billed > ledger.MaxAmount {
		return nil, ledger.ErrTooLarge
	}
	p.Save(ctx)
	back := begin(ctx, &p.card, p.Account, account.Refund)
	m.Billed = part.Billed
	return back, back.describe(ctx, m)
}

// refundable prices a refund. Its bound is in the merchant's currency: the network's rate may
// have risen since, but our own rounding never gives back more than was taken.
func (p *payment) refundable(ctx *fsm.Context, m *Message) (account.Part, error) {
	left := p.Card.Captured.Less(p.Card.Refunded)
	if left.Original == 0 || left.Billed == 0 || m.Money.Amount == 0 {
		return left, errOverRefund
	}
	part, err := p.price(ctx, m)
	switch converted := m.Money.Currency == p.Card.Original.Currency && m.Money.Currency != p.Currency; {
	case err != nil:
	case converted && part.Original > left.Original, !converted && part.Billed > left.Billed:
		err = errOverRefund
	case m.Billed == 0:
		part.Billed = min(part.Billed, left.Billed)
	}
	return part, err
}
