package hotwallet

import (
	"coffer/fsm/custody"
	"coffer/fsm/screening"
)

// use notes what a block has done with a nonce. Nothing is freed before that block is final.
func (b *books) use(u Use) {
	s, signed := SlotOf(b.ctx, b.ID, u.Sender, u.Nonce)
	if !signed {
		if w, _ := b.wallet(u.Sender); w.Counted && u.Nonce >= w.Nonce {
			b.halt(ForeignTransaction, b.ctx.Now)
		}
		return
	}
	if s.Block != 0 {
		return
	}
	t, carries := s.carried(b.ctx)
	at := b.paymentIn(u, s, t)
	s.Block, s.Hash, s.Outcome = u.Block, u.Hash, s.outcomeOf(u, at >= 0)
	slots.Put(b.ctx, s)
	switch {
	case s.Outcome == taken:
		b.halt(ForeignTransaction, b.ctx.Now)
	case carries && s.Outcome != filled:
		t.Hash, t.Block, t.Fee = u.Hash, u.Block, u.Fee
		if s.Outcome == paid {
			t.Moved, t.Place = true, u.Logs[at].Place
			b.adopt(t, u.Logs[at])
			b.bookTokenFee(&t, u.Logs[at], u.Logs)
		}
		b.enter(&t, custody.Mined, "")
	}
}

// outcomeOf takes whatever pays the same recipient the same amount for ours, by any hash.
func (s Slot) outcomeOf(u Use, pays bool) Outcome {
	switch v, known := s.Variant(u.Hash); {
	case pays:
		return paid
	case !known:
		return taken
	case v.Filler:
		return filled
	case u.Reverted:
		return reverted
	case s.Coins != "":
		return paid
	}
	return hollow
}

// finalize ends what lies deep enough.
func (b *books) finalize() {
	needed, mined := b.Finality(b.ctx), depth(b.ID, false)
	deep := func(block uint64) bool { return b.Read.Number-block+1 >= needed && !b.AwaitsFinality(block) }
	for _, t := range rowsWhile(seenIn.Scan(b.ctx, mined, nil), func(t Transaction, _ int) bool { return deep(t.Block) }) {
		if !screening.Stops(b.ctx, t.ID) {
			b.enter(&t, custody.Settled, "")
		}
	}
	for _, s := range rowsWhile(usedSlots.Scan(b.ctx, mined, nil), func(s Slot, _ int) bool { return deep(s.Block) }) {
		s.Final = true
		slots.Put(b.ctx, s)
		b.conclude(s)
	}
}

// conclude is the only place where something that was signed is freed, or may be paid anew.
func (b *books) conclude(s Slot) {
	switch t, ok := Get(b.ctx, s.Transaction); {
	case !ok:
	case s.Coins != "":
		t.Fuel.Underway = false
		b.save(&t)
	case s.Outcome == paid:
		b.enter(&t, custody.Settled, "")
	case s.Outcome == filled:
		b.enter(&t, custody.Failed, CancelledByRequest)
	case s.Outcome == taken:
		b.enter(&t, custody.Failed, ForeignTransaction)
	case s.Outcome == hollow && t.Kind == Withdraw:
		t.Remark = "Transaction " + s.Hash + " succeeded without the expected transfer"
		t.Block, t.Request.Automatic, t.Request.Cancelling = 0, false, false
		b.enter(&t, custody.Requested, "")
	default:
		b.enter(&t, custody.Failed, RevertedOnChain)
	}
}
