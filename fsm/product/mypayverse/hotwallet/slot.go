package hotwallet

import (
	"iter"
	"slices"

	"coffer/fsm/custody"
	"coffer/store"
)

// Bounds of what is signed.
const (
	Window      = 16 // slots of one sender that are in no block: nodes queue no more
	MaxVariants = 64 // of a slot; with fillers twice as many
	MaxFuels    = 5  // times that one sweep gets coins
	maxRaw      = 1024
)

// Slot is one nonce of one wallet with all that was signed for it. At most one variant gets into a block.
type Slot struct {
	Customer    string         `cbor:"1,keyasint"`
	Sender      string         `cbor:"2,keyasint"`
	Nonce       uint64         `cbor:"3,keyasint,omitempty"`
	Transaction store.ID       `cbor:"4,keyasint,omitempty"`
	Coins       custody.Native `cbor:"5,keyasint,omitempty"` // see Signature
	Variants    []Variant      `cbor:"6,keyasint"`           // the last one is to be sent
	Block       uint64         `cbor:"7,keyasint,omitempty"` // that has used the nonce; 0 while none has
	Outcome     Outcome        `cbor:"8,keyasint,omitempty"`
	Final       bool           `cbor:"9,keyasint,omitempty"`
	SignedAfter uint64         `cbor:"10,keyasint,omitempty"` // its nonce was free in this block
	Hash        string         `cbor:"11,keyasint,omitempty"` // of what has used the nonce
}

// Variant is one signed transaction.
type Variant struct {
	Hash   string     `cbor:"1,keyasint"`
	Raw    []byte     `cbor:"2,keyasint"`
	Filler bool       `cbor:"3,keyasint,omitempty"` // pays nothing, to the sender itself
	At     store.Time `cbor:"4,keyasint,omitempty"` // set when it is stored
}

// Outcome is what a block has done with a nonce.
type Outcome string

const (
	paid     Outcome = "paid"
	reverted Outcome = "reverted"
	hollow   Outcome = "hollow" // success without the expected Transfer log
	filled   Outcome = "filled"
	taken    Outcome = "taken" // by a transaction that the books do not know
)

type numbered = store.Pair[store.Text, store.Uint64]

func numberIn(scope store.Text, number uint64) numbered {
	return store.PairOf(scope, store.Uint64(number))
}

var (
	slots     = store.NewTable("hotwallet.slots", func(s *Slot) numbered { return numberIn(path(s.Customer, s.Sender), s.Nonce) })
	openSlots = store.AddIndex(slots, "open", func(s *Slot) (named, bool) { return nameIn(s.Customer, s.Sender), s.Block == 0 })
	usedSlots = store.AddIndex(slots, "block", func(s *Slot) (numbered, bool) { return numberIn(depth(s.Customer, s.Final), s.Block), s.Block != 0 })
)

// depth parts a customer's rows in blocks into the final ones and the others.
func depth(customer string, final bool) store.Text {
	if final {
		return path(customer, "final")
	}
	return path(customer, "mined")
}

// SlotOf returns what was signed with a nonce.
func SlotOf(r store.Reader, customer, sender string, nonce uint64) (Slot, bool) {
	return slots.Get(r, numberIn(path(customer, sender), nonce))
}

// OpenSlots lists what is signed and in no block, by sender and nonce. Only these bytes are ever sent.
func OpenSlots(r store.Reader, customer string) []Slot {
	return rows(openSlots.Scan(r, store.Text(customer), nil))
}

// Last is the variant to send.
func (s Slot) Last() Variant { return s.Variants[len(s.Variants)-1] }

// Variant finds one by its hash.
func (s Slot) Variant(hash string) (Variant, bool) {
	at := slices.IndexFunc(s.Variants, func(v Variant) bool { return v.Hash == hash })
	if at < 0 {
		return Variant{}, false
	}
	return s.Variants[at], true
}

// carried returns the transaction whose tokens a slot moves.
func (s Slot) carried(r store.Reader) (Transaction, bool) {
	if s.Coins != "" {
		return Transaction{}, false
	}
	return Get(r, s.Transaction)
}

func (b *books) openOf(sender string) []Slot {
	return rows(openSlots.Scan(b.ctx, nameIn(b.ID, sender), nil))
}

// rows ends a scan, so that its rows may be changed.
func rows[T any](scan iter.Seq2[store.Cursor, T]) []T {
	return rowsWhile(scan, func(T, int) bool { return true })
}

// rowsWhile is rows up to the first that is not wanted after so many.
func rowsWhile[T any](scan iter.Seq2[store.Cursor, T], wanted func(row T, count int) bool) (list []T) {
	for _, row := range scan {
		if !wanted(row, len(list)) {
			break
		}
		list = append(list, row)
	}
	return list
}

func first[T any](scan iter.Seq2[store.Cursor, T]) (none T, ok bool) {
	for _, row := range scan {
		return row, true
	}
	return none, false
}
