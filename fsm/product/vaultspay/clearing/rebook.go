package clearing

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
)

// rebook makes hold and postings what the totals say, by posting the difference. It is the one
// rule of version 2 for clearings and reversals, whose order therefore does not matter. The
// stage is the record's own, or Held for one that its authorization has only now reached.
func (p *payment) rebook(ctx *fsm.Context, stage Stage, m *Message) error {
	c := &p.Card
	posted, charged := c.Captured, c.Charged.Total()
	due, open, err := p.due(stage)
	if err != nil {
		return err
	}
	if due.Billed != posted.Billed || p.stage() == Unasked { // else a change of the settings would cost something
		c.Charged = account.ChargesOf(ctx, p.Type, c.Foreign, due.Billed)
	}
	c.Captured, c.Open = due, open
	if err := p.enter(ctx, stage.with(due, open)); err != nil {
		return err
	}
	if err := p.adjustDispute(ctx); err != nil {
		return err
	}
	more, charges := due.Less(posted), c.Charged.Total()-charged
	if back := posted.Less(due); back.Billed > 0 {
		err = p.Post(ctx, account.Posting{Movement: account.Refunded, Amount: back.Billed, Charges: charges, Reference: m.Reference, Original: p.original(back)})
		p.Save(ctx)
	} else if more.Billed > 0 || charges != 0 {
		step := Step{p.original(more), more.Billed, charges}
		if m.Money.Amount > 0 && m.Money.Currency != step.Money.Currency {
			step.Money = m.Money
		}
		_, err = p.post(ctx, m.Reference, step)
	}
	return err
}

// due returns what is to be posted and what stays open. Cash has left the machine once it is
// approved, so all that is open of it is posted.
func (p *payment) due(stage Stage) (posted, open account.Part, err error) {
	c := &p.Card
	posted, open, err = p.derive()
	if p.Type == account.Withdrawal && stage != Deciding && stage != Unasked {
		posted, open = posted.Plus(open), account.Part{}
	}
	if open.Billed = min(open.Billed, c.Open.Billed); open.Billed == 0 { // a hold never grows
		open = account.Part{}
	}
	// What a refund has given back, a reversal does not give back again.
	if refunded := c.Captured.Less(c.Captured.Less(c.Refunded)); posted.Original < refunded.Original {
		posted = refunded
	}
	return posted, open, err
}

// with is the stage of a payment that has so much posted and open.
func (s Stage) with(posted, open account.Part) Stage {
	switch {
	case s == Unasked, s.holds() && open.Billed > 0:
		return s
	case posted.Billed > 0:
		return Captured
	case s == Expired:
		return s
	}
	return Reversed
}

// cost is what a payment keeps from its holder, and the charges on top of that.
type cost struct {
	account.Part
	charges ledger.Amount
}

// posted is the cost without the hold.
func (p *payment) posted() cost { return cost{p.Card.Captured, p.Card.Charged.Total()} }

// spent is the cost with the hold.
func (p *payment) spent() cost {
	all := p.posted()
	if p.stage().holds() {
		all = cost{all.Plus(p.Card.Open), all.charges + p.Held - p.Card.Open.Billed}
	}
	return all
}

// tellReturn publishes by how much a cost has fallen, if it has.
func (p *payment) tellReturn(ctx *fsm.Context, before, after cost) {
	if back := before.Less(after.Part); back.Billed > 0 {
		p.publish(ctx, ReversedEvent, Step{p.original(back), back.Billed, max(0, before.charges-after.charges)})
	}
}

// applyClearing counts a clearing and books what follows. The posting is what it has added to
// the cleared amount, although the money of a withdrawal has moved before.
func (p *payment) applyClearing(ctx *fsm.Context, m *Message) (Posting, error) {
	p.totals(ctx)
	before := p.posted()
	earlier, _, err := p.derive()
	if err := cmp.Or(err, p.countClearing(ctx, m)); err != nil {
		return Posting{}, err
	}
	if err := p.rebook(ctx, p.stage(), m); err != nil {
		return Posting{}, err
	}
	p.tellReturn(ctx, before, p.posted())
	cleared, _, err := p.derive()
	added, money := cleared.Less(earlier), m.Money
	if money.Amount == 0 {
		money = p.original(added)
	}
	billed := account.Money{Amount: added.Billed, Currency: p.Currency}
	return Posting{p.Number, p.UUID(), p.Card.Number, money, billed, max(0, p.posted().charges-before.charges)}, err
}

// applyReversal counts a reversal and books what follows. It does nothing to an authorization
// that was not approved.
func (p *payment) applyReversal(ctx *fsm.Context, reference string, amount ledger.Amount) error {
	if p.stage().unapproved() {
		return nil
	}
	p.countReversal(ctx, amount)
	if _, open, err := p.due(p.stage()); err == nil && open.Billed == 0 && p.stage() == Deciding { // the network has stopped waiting
		return p.settle(ctx, ByTimeout, false)
	}
	before := p.spent()
	if err := p.rebook(ctx, p.stage(), &Message{Reference: reference}); err != nil {
		return err
	}
	p.Card.Reversed += before.Less(p.spent().Part).Billed
	p.Save(ctx)
	p.tellReturn(ctx, before, p.spent())
	return nil
}
