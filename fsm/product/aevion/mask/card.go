// Package mask lets people pay out of a wallet that nobody sees: masks today, issued
// cards on the same rows. What a card may be used for is data: limits for windows of
// time, and values that facts of a charge must have.
package mask

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Status is the state of a card.
type Status string

// The states of a card. What is revoked or expired stays so.
const (
	Active    Status = "active"
	Exhausted Status = "exhausted" // nothing is left of a limit
	Expired   Status = "expired"
	Revoked   Status = "revoked"
)

// Terms are what a card is issued for. Texts of its owner are encrypted.
type Terms struct {
	Kind     string    `cbor:"1,keyasint"` // in the words of the surface
	Label    string    `cbor:"2,keyasint"`
	Number   string    `cbor:"3,keyasint"` // as its owner sees it
	Proof    string    `cbor:"4,keyasint"` // keyed hash of the number, by which it is found
	Currency string    `cbor:"5,keyasint"`
	Wallet   store.ID  `cbor:"6,keyasint,omitempty"`  // that pays; empty for the owner's primary one
	Limits   []Limit   `cbor:"7,keyasint"`            // all hold
	Controls []Control `cbor:"8,keyasint,omitempty"`  // likewise
	Country  string    `cbor:"9,keyasint,omitempty"`  // where it is expected to be used
	Once     bool      `cbor:"10,keyasint,omitempty"` // its first payment ends it
	Loyal    bool      `cbor:"11,keyasint,omitempty"` // it keeps to the merchant who has first charged its number
}

// Card is a way to pay.
type Card struct {
	ID        store.ID   `cbor:"1,keyasint"`
	Tenant    string     `cbor:"2,keyasint"`
	Owner     store.ID   `cbor:"3,keyasint"`
	Terms     Terms      `cbor:"4,keyasint"`
	Status    Status     `cbor:"5,keyasint"`
	CreatedAt store.Time `cbor:"6,keyasint"`
	ExpiresAt store.Time `cbor:"7,keyasint"`
	RevokedAt store.Time `cbor:"8,keyasint,omitempty"`
	Due       store.Time `cbor:"9,keyasint,omitempty"` // when the state changes by itself, 0 for never
}

type ownerTime = store.Pair[store.ID, store.Newest]

var (
	cards   = store.NewTable("card.cards", func(c *Card) store.ID { return c.ID })
	byProof = store.AddUnique(cards, "proof", func(c *Card) (store.Text, bool) { return store.Text(c.Terms.Proof), true })
	byOwner = store.AddIndex(cards, "owner", func(c *Card) (ownerTime, bool) {
		return store.PairOf(c.Owner, store.Newest(c.CreatedAt)), true
	})
	// open keeps apart what can still pay: cards for one payment pile up.
	open = store.AddIndex(cards, "open", func(c *Card) (ownerTime, bool) {
		return store.PairOf(c.Owner, store.Newest(c.CreatedAt)), c.Status == Active || c.Status == Exhausted
	})
	due = store.AddIndex(cards, "due", func(c *Card) (store.Time, bool) { return c.Due, c.Due != 0 })
)

// Of visits a user's cards, newest first; only those that can still pay, or will again,
// unless all are wanted.
func Of(r store.Reader, owner store.ID, all bool, after store.Cursor) iter.Seq2[store.Cursor, Card] {
	if all {
		return byOwner.Scan(r, owner, after)
	}
	return open.Scan(r, owner, after)
}

// Owned returns a card if it is the user's.
func Owned(r store.Reader, user, id store.ID) (Card, bool) {
	c, ok := cards.Get(r, id)
	if !ok || c.Owner != user {
		return Card{}, false
	}
	return c, true
}

// Due visits the cards whose state changes by itself, the earliest first.
func Due(r store.Reader) iter.Seq[Card] {
	return func(yield func(Card) bool) {
		for _, c := range due.Scan(r, store.All{}, nil) {
			if !yield(c) {
				return
			}
		}
	}
}

// StatusAt is the state at a time: it may have changed before anybody has looked.
func (c *Card) StatusAt(left ledger.Amount, now store.Time) Status {
	switch {
	case c.RevokedAt != 0:
		return Revoked
	case c.ExpiresAt <= now:
		return Expired
	case left == 0:
		return Exhausted
	}
	return Active
}

// save stores a card in its present state, and counts it there. Most payments leave the
// state as it is, and so write no card.
func (c *Card) save(ctx *fsm.Context, u *Usage) {
	before, known := cards.Get(ctx, c.ID)
	c.Status, c.Due = c.StatusAt(u.Left(c, ctx.Now), ctx.Now), 0
	switch c.Status {
	case Active:
		c.Due = c.ExpiresAt
	case Exhausted:
		c.Due = min(c.ExpiresAt, c.renewal(ctx.Now))
	}
	if known && before.Status == c.Status && before.Due == c.Due {
		return
	}
	cards.Put(ctx, *c)
	s := StatsOf(ctx, c.Owner)
	if known {
		*s.of(before.Status)--
	}
	*s.of(c.Status)++
	stats.Put(ctx, s)
}
