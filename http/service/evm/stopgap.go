package evm

import (
	"context"

	"coffer/fsm/product/mypayverse/hotwallet"
)

// stopGaps signs fillers for free nonces below the first open slot of each sender. It waits
// until that is overdue, since the transactions of a replaced block mostly come again.
func (s *signing) stopGaps(ctx context.Context) error {
	for i, slot := range s.slots {
		first := i == 0 || s.slots[i-1].Sender != slot.Sender
		if !first || s.Paused() || !s.overdue(slot, slot.Variants[0]) {
			continue
		}
		if err := s.stopGapBelow(ctx, slot); err != nil {
			return err
		}
	}
	return nil
}

func (s *signing) stopGapBelow(ctx context.Context, slot hotwallet.Slot) error {
	from, err := s.sender(ctx, slot.Sender)
	if err != nil || from.mined >= slot.Nonce {
		return err
	}
	filler, err := s.draft(ctx, slot.Sender, slot.Sender, nil)
	end := min(slot.Nonce, from.mined+hotwallet.Window)
	for filler.nonce = from.mined; err == nil && filler.nonce < end && from.spend(filler.cost()); filler.nonce++ {
		from.room--
		err = s.add(from, filler, hotwallet.Signature{Variant: hotwallet.Variant{Filler: true}})
	}
	return err
}
