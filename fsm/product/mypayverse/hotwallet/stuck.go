package hotwallet

import (
	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/store"
)

// SpeedUp asks for the next variant of a signed transaction now, within cap and coins.
// It may answer ErrNoTransaction and ErrNotStuck.
func SpeedUp(ctx *fsm.Context, id store.ID) (Transaction, error) {
	return changeOne(ctx, id, func(b *books, t Transaction) (Transaction, error) {
		if !b.MaySpeedUp(ctx, t) {
			return t, ErrNotStuck
		}
		if s, signed := SlotOf(ctx, b.ID, t.From, t.Nonce); signed {
			t.Request.Outbid = s.Last().Hash
			b.save(&t)
		}
		return t, nil
	})
}

// MaySpeedUp tells that a transaction waits for a block and may get another variant.
// On the built-in chain it stays pending all the same.
func (c Customer) MaySpeedUp(r store.Reader, t Transaction) bool {
	if c.BuiltIn {
		return t.State == custody.Approved && !c.Paused()
	}
	s, _ := SlotOf(r, c.ID, t.From, t.Nonce)
	return t.State == custody.Submitted && c.MayVary(s, t.Request.Cancelling)
}

// MayVary tells that a slot takes one more variant. A pause lets only fillers pass.
func (c Customer) MayVary(s Slot, filler bool) bool {
	count := len(s.Variants)
	return s.Block == 0 && (filler && count < 2*MaxVariants || !c.Paused() && count < MaxVariants)
}

// Stopgap tells that a slot has only fillers. It uses up a nonce that a stranger's transaction
// has left free when its block was replaced, and for which our later ones wait.
func (s Slot) Stopgap() bool { return s.Transaction == "" && s.Coins == "" }

func (b *books) openStopgap(s Signature) bool {
	slot := Slot{Customer: b.ID, Sender: s.Sender, Nonce: s.Nonce, Variants: []Variant{s.Variant}, SignedAfter: b.Read.Number}
	next, _ := b.slotFrom(Account{Address: s.Sender, Nonce: s.Nonce})
	if next.Nonce <= s.Nonce || next.Block != 0 || s.Transaction != "" || s.Coins != "" || b.Paused() {
		return false
	}
	slots.Put(b.ctx, slot)
	return true
}

// dropStopgaps forgets those whose nonce is used though no new block shows it: a node has made the gap up.
func (b *books) dropStopgaps(a Account) {
	for _, s := range b.openOf(a.Address) {
		if s.Stopgap() && s.Nonce < a.Nonce {
			slots.Delete(b.ctx, numberIn(path(b.ID, s.Sender), s.Nonce))
		}
	}
}
