package evm

import (
	"context"
	"math/big"

	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/http/api/clock"
)

// replaceStuck signs a filler for what was cancelled, and higher fees for what has waited too long.
func (s *signing) replaceStuck(ctx context.Context) error {
	for _, slot := range s.slots {
		last, asked := slot.Last(), s.requestOf(slot)
		filler := asked.Cancelling || slot.Stopgap()
		due := filler != last.Filler || s.overdue(slot, last) && !s.lacksCoins(slot)
		if !due || !s.MayVary(slot, filler) || last.Filler && !filler {
			continue
		}
		if err := s.replace(ctx, slot, filler); err != nil {
			return err
		}
	}
	return nil
}

func (b *books) requestOf(slot hotwallet.Slot) hotwallet.Request {
	if slot.Coins != "" {
		return hotwallet.Request{}
	}
	return b.carried[slot.Transaction].Request
}

// overdue tells that a slot has waited too long since a variant, for the settings or for a person.
func (p *pass) overdue(slot hotwallet.Slot, since hotwallet.Variant) bool {
	return clock.Now(p.lead).Sub(timeOf(since.At)) >= p.stuckAfter || p.requestOf(slot).Outbid == slot.Last().Hash
}

// replace signs the next variant if cap and coins allow it. It is made of the stored bytes, so
// only fees can differ. The first filler may pass the cap: else a payout at the cap could not be cancelled.
func (s *signing) replace(ctx context.Context, slot hotwallet.Slot, filler bool) error {
	last, err := s.lastOf(slot)
	if err != nil {
		return err
	}
	market, err := s.market()
	if err != nil {
		return err
	}
	next, fees := last, last.raised(market)
	if filler && !slot.Last().Filler {
		if next, err = s.draft(ctx, slot.Sender, slot.Sender, nil); err != nil {
			return err
		}
	} else if fees.price.Cmp(s.maxPrice) > 0 {
		return nil
	}
	next.nonce, next.fees = slot.Nonce, fees
	from, err := s.sender(ctx, slot.Sender)
	if err != nil || !from.spend(new(big.Int).Sub(next.cost(), last.cost())) {
		return err
	}
	return s.add(from, next, hotwallet.Signature{Transaction: slot.Transaction, Replaces: slot.Last().Hash, Variant: hotwallet.Variant{Filler: filler}})
}
