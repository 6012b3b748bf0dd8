package clearing

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
)

// Refund posts what a merchant gives back, on a record of its own. With an authorization it
// goes to the account that has paid, and is held to what was cleared: a hold may end without a posting.
var Refund = fsm.Command[Message, Answer]{
	Name: "clearing.refund/1", Rejects: unbookable.And(fsm.ErrApproverRequired),
	Words: fsm.Words{Title: "Card refund"},
}

var errOverRefund = invalid("amount", "is more than was cleared and not refunded")

func refund(ctx *fsm.Context, m *Message, original *payment) (_ Posting, err error) {
	if original != nil && m.overtakes(ctx) && !original.coversEarly(ctx, m) {
		if original = nil; m.Card.PAN == "" {
			return Posting{}, errOverRefund
		}
	}
	var p *payment
	if original == nil {
		p, err = m.alone(ctx, account.Refund)
	} else {
		p, err = original.booked(ctx).beginRefund(ctx, m)
	}
	if err != nil {
		return Posting{}, err
	}
	if original == nil && m.overtakes(ctx) {
		m.awaitRefund(ctx, p.Number)
	}
	p.State, p.Amount, p.Card.ResponseCode = account.Succeeded, p.Card.Asked.Billed, Approved
	return p.post(ctx, m.Reference, whole(&p.Transaction))
}

// coversEarly tells that the record of early clearings is known to have enough for a refund.
// While their currency is a guess, it cannot be compared with another one.
func (p *payment) coversEarly(ctx *fsm.Context, m *Message) bool {
	guessed := earlyFor(ctx, m.Follows).Defaulted != defaulted{}
	_, err := p.refundable(ctx, m)
	return err == nil && (!guessed || m.Money.Currency == p.Card.Original.Currency)
}

func (p *payment) beginRefund(ctx *fsm.Context, m *Message) (*payment, error) {
	part, err := p.refundable(ctx, m)
	if err != nil {
		return nil, err
	}
	if err := p.countRefund(ctx, part, p.billsAtRate(m)); err != nil {
		return nil, err
	}
	back := begin(ctx, &p.card, p.Account, account.Refund)
	m.Billed = part.Billed
	return back, back.describe(ctx, m)
}

// countRefund adds a refund to its payment, and takes back what a dispute has credited for the same money.
func (p *payment) countRefund(ctx *fsm.Context, part account.Part, atRate bool) error {
	if !legacyKeepsNoTotals(ctx) {
		if t := p.totals(ctx); atRate {
			t.RefundedAtRate = t.RefundedAtRate.Plus(part)
		}
	}
	if p.Card.Refunded = p.Card.Refunded.Plus(part); p.Card.Refunded.Billed > ledger.MaxAmount {
		return ledger.ErrTooLarge
	}
	p.Save(ctx)
	return p.adjustDispute(ctx)
}

// refundPrice rounds the sum of the refunds and not each of them, so that they add up to the whole.
func (p *payment) refundPrice(ctx *fsm.Context, m *Message) (account.Part, error) {
	if legacyKeepsNoTotals(ctx) || !p.billsAtRate(m) {
		return p.price(ctx, m)
	}
	earlier := p.totals(ctx).RefundedAtRate
	sum, err := p.atRate(earlier.Original + m.Money.Amount)
	return account.Part{Original: m.Money.Amount, Billed: max(1, sum.Billed-earlier.Billed)}, err
}

// refundable prices a refund. Its bound is in the merchant's currency: the network's rate may
// have risen since, but our own rounding never gives back more than was taken.
func (p *payment) refundable(ctx *fsm.Context, m *Message) (account.Part, error) {
	left := p.Card.Captured.Less(p.Card.Refunded)
	if left.Original == 0 || left.Billed == 0 || m.Money.Amount == 0 {
		return left, errOverRefund
	}
	part, err := p.refundPrice(ctx, m)
	switch converted := m.Money.Currency == p.Card.Original.Currency && m.Money.Currency != p.Currency; {
	case err != nil:
	case converted && part.Original > left.Original, !converted && part.Billed > left.Billed:
		err = errOverRefund
	case m.Billed == 0:
		part.Billed = min(part.Billed, left.Billed)
	}
	return part, err
}
