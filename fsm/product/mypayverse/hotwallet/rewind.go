package hotwallet

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/store"
)

// checkpointSpan is how many blocks back checkpoints are kept, and one beyond.
const checkpointSpan = 512

type checkpoint struct {
	Customer string `cbor:"1,keyasint"`
	Block    Block  `cbor:"2,keyasint"`
}

func (c *checkpoint) key() numbered { return numberIn(store.Text(c.Customer), c.Block.Number) }

var checkpoints = store.NewTable("hotwallet.checkpoints", (*checkpoint).key)

// Checkpoints lists recent blocks that were read, newest first, to find where a chain has forked.
func Checkpoints(r store.Reader, customer string) (list []Block) {
	for _, c := range checkpoints.Scan(r, store.Text(customer), nil) {
		list = append(list, c.Block)
	}
	slices.Reverse(list)
	return list
}

func (b *books) remember(blocks ...Block) {
	for _, block := range blocks {
		checkpoints.Put(b.ctx, checkpoint{b.ID, block})
	}
	old := rowsWhile(checkpoints.Scan(b.ctx, store.Text(b.ID), nil), func(c checkpoint, _ int) bool {
		return c.Block.Number+checkpointSpan < b.Read.Number
	})
	for i := range len(old) - 1 {
		checkpoints.Delete(b.ctx, old[i].key())
	}
}

func rewind(ctx *fsm.Context, f Fork) (fsm.Nothing, error) {
	return byLeader(ctx, f.Customer, func(b *books) error {
		if f.To.Number >= f.From.Number || !isHash(f.To.Hash) {
			return invalid("fork")
		}
		if f.From != b.Read {
			return ErrStale
		}
		replaced := store.CursorBefore(store.Uint64(f.To.Number + 1))
		for _, scope := range []store.Text{depth(b.ID, false), depth(b.ID, true)} {
			for _, t := range rows(seenIn.Scan(ctx, scope, replaced)) {
				b.takeBack(t)
			}
			for _, s := range rows(usedSlots.Scan(ctx, scope, replaced)) {
				b.reopen(s)
			}
		}
		b.readAgainFrom(f.To)
		return nil
	})
}

func (b *books) readAgainFrom(fork Block) {
	for _, c := range rows(checkpoints.Scan(b.ctx, store.Text(b.ID), store.CursorBefore(store.Uint64(fork.Number)))) {
		checkpoints.Delete(b.ctx, c.key())
	}
	for _, s := range OpenSlots(b.ctx, b.ID) {
		s.SignedAfter = min(s.SignedAfter, fork.Number)
		slots.Put(b.ctx, s)
	}
	b.Read, b.Pause.Unread = fork, b.Pause.Reason != ""
	b.Unfinal = min(b.Unfinal, fork.Number+1)
	if b.Gap > fork.Number {
		b.Gap = 0
	}
	b.remember(fork)
}

// reopen lets the bytes of a slot be sent again. If it was final, the chain has broken its word:
// people have to look, and what they were told had failed is held again and gets a filler.
func (b *books) reopen(s Slot) {
	if s.Final {
		b.halt(ChainChanged, b.ctx.Now)
	}
	if t, carries := s.carried(b.ctx); carries {
		if !s.serves(t) { // it was signed anew since: these bytes would pay twice
			slots.Delete(b.ctx, numberIn(path(b.ID, s.Sender), s.Nonce))
			return
		}
		t.From, t.Block, t.Moved, t.Fee, t.Request.Rejected = s.Sender, 0, false, "", false
		t.Request.Cancelling = t.Request.Cancelling || s.Final && s.Outcome != paid
		if _, known := s.Variant(t.Hash); !known {
			t.Hash = s.Variants[0].Hash
		}
		b.enter(&t, custody.Submitted, "")
	}
	s.Block, s.Hash, s.Outcome, s.Final = 0, "", "", false
	slots.Put(b.ctx, s)
}

// serves tells that a slot is the latest one of its transaction.
func (s Slot) serves(t Transaction) bool {
	_, known := s.Variant(t.Hash)
	return known || s.Hash == t.Hash
}
