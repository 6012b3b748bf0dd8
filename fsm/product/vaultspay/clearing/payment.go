package clearing

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/fsm/serial"
	"coffer/store"
)

// payment is the record of an authorization, clearing or refund, with its card.
type payment struct {
	account.Transaction
	card issuing.Card // zero for a number that nobody has
}

// unlisted are the authorizations that no account shows: of unknown numbers, and without an amount.
var unlisted = store.NewTable("clearing.unlisted", func(t *account.Transaction) serial.Key { return serial.KeyOf(t.Tenant, t.Number) })

// paymentOf returns the authorization of a number.
func paymentOf(r store.Reader, tenant string, number uint64) (*payment, bool) {
	t, ok := account.TransactionOf(r, tenant, number)
	if !ok {
		t, _ = unlisted.Get(r, serial.KeyOf(tenant, number))
	}
	if Stage(t.Card.Stage) == Unasked {
		return nil, false
	}
	return withCard(r, t), true
}

func withCard(r store.Reader, t account.Transaction) *payment {
	card, _ := issuing.Get(r, t.Tenant, t.Card.Number)
	return &payment{t, card}
}

// begin starts a record of a card on an account.
func begin(ctx *fsm.Context, card *issuing.Card, on uint64, of account.Type) *payment {
	a, _ := account.Get(ctx, card.Tenant, on)
	p := &payment{account.Begin(ctx, &a, of), *card}
	p.Card.Number = card.Number
	return p
}

func (p *payment) stage() Stage { return Stage(p.Card.Stage) }

func (p *payment) listed() bool { return p.Account != 0 }

// booked returns the record that has the clearings of an authorization: its own, unless they were forced.
func (p *payment) booked(r store.Reader) *payment {
	if p.Card.Forced == 0 {
		return p
	}
	t, _ := account.TransactionOf(r, p.Tenant, p.Card.Forced)
	return withCard(r, t)
}

// advance takes one transition.
func (p *payment) advance(ctx *fsm.Context, t trigger) error { return p.enter(ctx, p.stage().after(t)) }

// enter stores the record in a stage. Hold, use of limits and all that lists show follow
// from its stage and parts, here and nowhere else.
func (p *payment) enter(ctx *fsm.Context, next Stage) error {
	c, from := &p.Card, p.stage()
	c.Stage = uint8(next)
	if !p.listed() {
		unlisted.Put(ctx, p.Transaction)
		return nil
	}
	spent := c.Captured
	p.State, p.Charges = p.state(), c.Charged
	if p.stage().holds() {
		spent = spent.Plus(c.Open)
		p.Charges = account.ChargesOf(ctx, p.Type, c.Foreign, spent.Billed)
	}
	hold := spent.Billed - c.Captured.Billed + max(0, p.Charges.Total()-c.Charged.Total())
	if from != Unasked { // charges that have risen since must not refuse a fact
		hold = min(hold, p.Held)
	}
	if err := p.Hold(ctx, hold); err != nil {
		return err
	}
	if p.stage() != Deciding {
		p.DueAt = c.ExpiresAt
	}
	shown := cmp.Or(spent, c.Asked)
	p.Amount, c.Original.Amount = shown.Billed, shown.Original
	p.Count(ctx, account.OfCard(p.card.Lineage), spent.Billed)
	p.Save(ctx)
	return nil
}

func (p *payment) state() account.State {
	switch p.stage() {
	case Deciding, Held:
		return account.Pending
	case Reversed, Expired:
		return account.Reversed
	case Declined:
		return account.Failed
	}
	return account.Succeeded
}

// take removes a part from what is open, and tells whether something stays. What rounding
// would leave in only one currency goes with it.
func (p *payment) take(part account.Part) (stays bool) {
	open := p.Card.Open.Less(part)
	if stays = open.Original > 0 && open.Billed > 0; !stays {
		open = account.Part{}
	}
	p.Card.Open = open
	return stays
}

// end releases the rest of a hold. A payment of which something was cleared is captured then.
func (p *payment) end(ctx *fsm.Context, t trigger) error {
	if p.Card.Captured.Billed > 0 {
		t = cleared
	}
	return p.advance(ctx, t)
}
