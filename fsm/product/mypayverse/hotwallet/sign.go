package hotwallet

import (
	"iter"
	"slices"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/store"
)

// Signing is the input of Sign.
type Signing struct {
	Customer   string      `cbor:"1,keyasint"`
	Signatures []Signature `cbor:"2,keyasint"`
}

// Signature is signed bytes and what they are for.
type Signature struct {
	Sender string `cbor:"1,keyasint"`
	// Nonce is Wallet.Nonce of a hot wallet. For a user's wallet it may be higher, as the chain says.
	// That of a Stopgap is lower.
	Nonce       uint64   `cbor:"2,keyasint,omitempty"`
	Transaction store.ID `cbor:"3,keyasint,omitempty"`
	// Coins are sent in place of tokens: by the hot wallet to the wallet of the sweep that
	// Transaction names, or without one by a retired hot wallet that is Drained to the present one.
	Coins    custody.Native `cbor:"4,keyasint,omitempty"`
	Variant  Variant        `cbor:"5,keyasint"`
	Replaces string         `cbor:"6,keyasint,omitempty"` // hash of the slot's last variant, for higher fees or a filler
}

// Sign stores nonces, signed bytes and states, all or none. It is the point of no return: a crash
// before it has sent nothing, and after it every leader sends the same bytes. A pause lets only fillers pass.
var Sign = fsm.Command[Signing, fsm.Nothing]{
	Name: "hotwallet.sign/1", Rejects: append(fsm.Rejections{ErrStale}, railRejects...),
	Words: fsm.Words{Title: "Signature of a crypto transfer"},
}

var queue = store.AddIndex(transactions, "unsigned", func(t *Transaction) (store.Pair[store.Text, store.Time], bool) {
	return store.PairOf(path(t.Customer, string(t.State)), t.CreatedAt), t.unsigned()
})

// Unsigned visits the approved payouts and sweeps, the oldest first. Each sends Amount from From to To.
// It leaves out what screening stops, and payouts to a destination that is refused.
func Unsigned(r store.Reader, customer string) iter.Seq2[store.Cursor, Transaction] {
	c, _ := CustomerOf(r, customer)
	return keeping(approved(r, customer), func(t Transaction) bool { return !t.screenedOut(r) && !c.misdirected(r, t) })
}

func approved(r store.Reader, customer string) iter.Seq2[store.Cursor, Transaction] {
	return queue.Scan(r, path(customer, string(custody.Approved)), nil)
}

func sign(ctx *fsm.Context, in Signing) (fsm.Nothing, error) {
	return byLeader(ctx, in.Customer, func(b *books) error {
		for _, s := range in.Signatures {
			if !isAddress(s.Sender) || !isHash(s.Variant.Hash) || !s.Coins.Valid() || len(s.Variant.Raw) == 0 || len(s.Variant.Raw) > maxRaw {
				return invalid("signature")
			}
			keep := b.openSlot
			if s.Replaces != "" {
				keep = b.addVariant
			} else if s.Variant.Filler {
				keep = b.openStopgap
			}
			if s.Variant.At = ctx.Now; !keep(s) {
				return ErrStale
			}
		}
		return nil
	})
}

func (b *books) openSlot(s Signature) bool {
	w, known := b.wallet(s.Sender)
	next := w.Counted && s.Nonce == w.Nonce || w.User != "" && s.Nonce >= w.Nonce
	if !known || !next || b.Paused() || len(b.openOf(s.Sender)) >= Window {
		return false
	}
	w.Nonce = s.Nonce + 1
	wallets.Put(b.ctx, w)
	if !b.submit(s) {
		return false
	}
	slots.Put(b.ctx, Slot{
		Customer: b.ID, Sender: s.Sender, Nonce: s.Nonce, Transaction: s.Transaction, Coins: s.Coins,
		Variants: []Variant{s.Variant}, SignedAfter: b.Read.Number,
	})
	return true
}

// submit moves on what a new slot is for, if that still wants it.
func (b *books) submit(s Signature) bool {
	if s.Transaction == "" {
		return s.Coins != "" && b.Drained(b.ctx, s.Sender)
	}
	t, _ := Get(b.ctx, s.Transaction)
	switch {
	case t.Customer != b.ID || t.State != custody.Approved || t.Fuel.Underway || t.screenedOut(b.ctx), b.misdirected(b.ctx, t):
		return false
	case s.Coins == "" && s.Sender == t.From:
		t.Nonce, t.Hash = s.Nonce, s.Variant.Hash
		b.enter(&t, custody.Submitted, "")
	case s.Coins != "" && s.Sender == b.Hot && t.Kind == Transfer && t.Fuel.Times < MaxFuels:
		t.Fuel = Fuel{Times: t.Fuel.Times + 1, Underway: true}
		b.enter(&t, custody.Approved, "")
	default:
		return false
	}
	return true
}

func (b *books) addVariant(s Signature) bool {
	slot, ok := SlotOf(b.ctx, b.ID, s.Sender, s.Nonce)
	if _, again := slot.Variant(s.Variant.Hash); !ok || again || slot.Last().Hash != s.Replaces {
		return false
	}
	t, carries := slot.carried(b.ctx)
	filler := s.Variant.Filler
	if filler != (t.Request.Cancelling || slot.Stopgap()) || !b.MayVary(slot, filler) {
		return false
	}
	slot.Variants = append(slices.Clip(slot.Variants), s.Variant)
	slots.Put(b.ctx, slot)
	if carries && !filler {
		t.Hash = s.Variant.Hash
		b.save(&t)
	}
	return true
}
