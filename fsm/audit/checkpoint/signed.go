package checkpoint

import (
	"fmt"

	"coffer/fsm"
	"coffer/ledgerchain"
	"coffer/store"
)

// Signed is a published checkpoint.
type Signed struct {
	Size      uint64           `cbor:"1,keyasint"`
	Origin    string           `cbor:"2,keyasint"`
	Root      ledgerchain.Hash `cbor:"3,keyasint"`
	Note      []byte           `cbor:"4,keyasint"` // as it is served, with all cosignatures
	At        store.Time       `cbor:"5,keyasint"`
	Signer    uint64           `cbor:"6,keyasint"`           // by its number
	Witnesses []string         `cbor:"7,keyasint,omitempty"` // verifier keys of those who have cosigned
}

// head says where the checkpoints end, and how far old ones are thinned out.
type head struct {
	Latest  uint64     `cbor:"1,keyasint"`           // size
	Thinned uint64     `cbor:"2,keyasint,omitempty"` // all below this size stay for good
	Kept    store.Time `cbor:"3,keyasint,omitempty"` // time of the last of those
}

const onlyHead store.ID = "head"

var (
	// A size has one checkpoint: every origin begins with an entry of its own.
	notes = store.NewTable("checkpoint.notes", func(s *Signed) store.Uint64 { return store.Uint64(s.Size) })
	heads = store.NewTable("checkpoint.head", func(*head) store.ID { return onlyHead })
)

// Latest returns the checkpoint of the largest tree.
func Latest(r store.Reader) (Signed, bool) {
	h, ok := heads.Get(r, onlyHead)
	if !ok {
		return Signed{}, false
	}
	return At(r, h.Latest)
}

// At returns the checkpoint of a size. All of the last day are kept, then one an hour.
func At(r store.Reader, size uint64) (Signed, bool) { return notes.Get(r, store.Uint64(size)) }

// CheckExtended refuses a state whose tree does not begin with that of the checkpoint.
func (s *Signed) CheckExtended(r store.Reader, tiles ledgerchain.TileReader) error {
	state, err := ledgerchain.StateOf(r)
	if err != nil {
		return err
	}
	proof, err := ledgerchain.ConsistencyProof(tiles, s.Size, state.Tree.Size())
	if err == nil {
		err = ledgerchain.CheckConsistency(proof, state.Tree.Size(), state.Tree.Root(), s.Size, s.Root)
	}
	if err != nil {
		return fmt.Errorf("the tree does not extend the checkpoint of size %d: %w", s.Size, err)
	}
	return nil
}

// thinnedAtOnce is how many old checkpoints a new one may remove.
const thinnedAtOnce = 16

// keep stores a new checkpoint. Of those older than a day the first of each hour stays.
func keep(ctx *fsm.Context, s Signed) {
	notes.Put(ctx, s)
	h, _ := heads.Get(ctx, onlyHead)
	h.Latest = max(h.Latest, s.Size)
	oldest, _ := store.Collect(notes.Scan(ctx, store.All{}, h.unthinned()), thinnedAtOnce)
	for _, old := range oldest {
		if old.At.Add(store.Day) > ctx.Now || old.Size == h.Latest {
			break
		}
		if old.Size < h.Thinned {
			continue
		}
		h.Thinned = old.Size + 1
		if int64(old.At)/store.Hour == int64(h.Kept)/store.Hour {
			notes.Delete(ctx, store.Uint64(old.Size))
		} else {
			h.Kept = old.At
		}
	}
	heads.Put(ctx, h)
}

func (h head) unthinned() store.Cursor {
	if h.Thinned == 0 {
		return nil
	}
	return store.CursorBefore(store.Uint64(h.Thinned - 1))
}
