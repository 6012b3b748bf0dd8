package clearing

import (
	"cmp"

	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/store"
)

// rounding is by how many minor units refunds that were rounded one by one may miss the price of their sum.
const rounding = 5

// totals returns the sums of the payment's messages. A record has none before its first
// clearing, reversal or refund in version 2; they then follow from what it holds and has posted.
func (p *payment) totals(r store.Reader) *account.Totals {
	c, t := &p.Card, &p.Card.Totals
	if t.Kept {
		return t
	}
	t.Kept, t.Reversed = true, c.Asked.Less(c.Open).Less(c.Captured).Original
	if sum, err := p.atRate(c.Refunded.Original); err == nil && max(sum.Billed-c.Refunded.Billed, c.Refunded.Billed-sum.Billed) <= rounding {
		t.RefundedAtRate = c.Refunded
	}
	if p.Type == account.Withdrawal && p.stage() == Captured && c.Captured.Billed+c.Reversed == c.Asked.Billed {
		return t // its approval has posted it, and no clearing has come
	}
	if t.Billed, t.Final = c.Captured, c.Captured.Billed > 0 && c.Open.Billed == 0; t.Final {
		return t
	}
	t.Partial = c.Captured.Original
	for l := range p.Lines(r) {
		if part, err := p.atRate(l.Original.Amount); err == nil && l.Original == p.original(part) && part.Billed == -l.Amount {
			t.AtRate, t.Billed = t.AtRate+part.Original, t.Billed.Less(part)
		}
	}
	return t
}

// unclaimed is what neither partial reversals nor partial clearings have taken of the
// authorized amount, in the merchant's currency.
func (p *payment) unclaimed() ledger.Amount {
	return max(0, p.Card.Asked.Original-p.Card.Totals.Reversed-p.Card.Totals.Partial)
}

// countClearing adds a clearing to the totals. One without an amount claims what is unclaimed,
// however much that turns out to be, so it cannot follow another last clearing.
func (p *payment) countClearing(r store.Reader, m *Message) error {
	t := p.totals(r)
	if m.Money.Amount == 0 {
		if t.Final || p.stage() == Unasked || p.unclaimed() == 0 {
			return errNoAmount
		}
		t.Final, t.Rest, t.RestBilled = true, true, m.Billed
		return nil
	}
	part, err := p.price(r, m)
	if p.billsAtRate(m) {
		t.AtRate += part.Original
	} else {
		t.Billed = t.Billed.Plus(part)
	}
	if m.Partial {
		t.Partial += part.Original
	}
	t.Final = t.Final || !m.Partial
	return err
}

// countReversal adds a reversal to the totals. An amount of 0 means the whole authorization.
func (p *payment) countReversal(r store.Reader, amount ledger.Amount) {
	t, whole := p.totals(r), p.Card.Asked.Original
	if amount == 0 || amount >= whole {
		t.Cancelled = true
		return
	}
	t.Reversed = min(whole, t.Reversed+amount)
}

// derive returns what the totals say is cleared, and what a clearing may still claim. It rounds
// sums and never their parts, so the parts add up to the whole in any order.
func (p *payment) derive() (cleared, open account.Part, err error) {
	t, left := &p.Card.Totals, p.unclaimed()
	atRate, billed := t.AtRate, t.Billed
	switch {
	case t.Rest && t.RestBilled == 0:
		atRate += left
	case t.Rest && left > 0:
		billed = billed.Plus(account.Part{Original: left, Billed: t.RestBilled})
	}
	cleared, err = p.atRate(atRate)
	if cleared = cleared.Plus(billed); max(cleared.Original, cleared.Billed) > ledger.MaxAmount {
		return cleared, open, ledger.ErrTooLarge
	}
	if err != nil || t.Final || t.Cancelled || left == 0 {
		return cleared, open, err
	}
	all, errAll := p.atRate(t.Partial + left)
	claimed, errClaimed := p.atRate(t.Partial)
	return cleared, all.Less(claimed), cmp.Or(errAll, errClaimed)
}
