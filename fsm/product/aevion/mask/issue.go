package mask

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/wallet"
	"coffer/store"
)

// The events of cards. That of a payment is told even if it ends the card: Ended says so.
const (
	IssuedEvent     = "card.issued"
	RevokedEvent    = "card.revoked"
	AuthorizedEvent = "card.authorized"
	DeclinedEvent   = "card.declined"
	cardID          = "cardId"
)

// Rejections of cards.
var (
	ErrNoCard  = fsm.Reject(fsm.NotFound, "card_not_found")
	ErrNotOpen = fsm.Reject(fsm.NotFound, "card_not_found_or_revoked")
	ErrNotDue  = fsm.Reject(fsm.Conflict, "card_is_not_due")
)

// Issue is the input of IssueCard: the end is a time, or so many microseconds from now.
type Issue struct {
	Terms     Terms      `cbor:"1,keyasint"`
	ExpiresAt store.Time `cbor:"2,keyasint,omitempty"`
	Lifetime  int64      `cbor:"3,keyasint,omitempty"`
}

// IssueCard gives the acting user a new card.
var IssueCard = fsm.Command[Issue, Card]{
	Name: "card.issue/1", Rejects: fsm.Rejections{wallet.ErrNotFound, ledger.ErrCurrency, identity.ErrAuthRequired},
	Words: fsm.Words{Title: "New card"},
}

func issue(ctx *fsm.Context, in Issue) (Card, error) {
	if ctx.Actor.Kind != fsm.User {
		return Card{}, identity.ErrAuthRequired
	}
	owner := store.ID(ctx.Actor.ID)
	if in.Terms.Wallet != "" {
		w, own := wallet.Owned(ctx, owner, in.Terms.Wallet)
		switch {
		case !own || w.Status == wallet.Closed:
			return Card{}, wallet.ErrNotFound
		case w.Currency != in.Terms.Currency:
			return Card{}, ledger.ErrCurrency.With(fsm.Text("currency", in.Terms.Currency), fsm.Text("walletCurrency", w.Currency))
		}
	}
	c := Card{ID: ctx.NewID("msk"), Tenant: ctx.Actor.Tenant, Owner: owner, Terms: in.Terms, CreatedAt: ctx.Now, ExpiresAt: in.ExpiresAt}
	if c.ExpiresAt == 0 {
		c.ExpiresAt = ctx.Now.Add(in.Lifetime)
	}
	c.save(ctx, &Usage{})
	c.tell(ctx, IssuedEvent, "mask_created")
	return c, nil
}

// tell leaves what the owner finds of a change of a card.
func (c *Card) tell(ctx *fsm.Context, event, action string) {
	fact := fsm.Text(cardID, string(c.ID))
	identity.Audit(ctx, identity.MoneyTrail, c.Owner, action, fact)
	outbox.Emit(ctx, outbox.Event{Kind: event, Users: []store.ID{c.Owner}, Facts: []fsm.Detail{fact}})
}

// OfEvent returns the card of an event.
func OfEvent(r store.Reader, e *outbox.Event) Card {
	c, _ := cards.Get(r, store.ID(e.Text(cardID)))
	return c
}

// Subject is the input of RevokeCard and RenewCard.
type Subject struct {
	ID store.ID `cbor:"1,keyasint"`
}

// RevokeCard ends a card of the acting user for good.
var RevokeCard = fsm.Command[Subject, Card]{
	Name: "card.revoke/1", Rejects: fsm.Rejections{ErrNotOpen, identity.ErrAuthRequired},
	Words: fsm.Words{Title: "End of a card"},
}

func revoke(ctx *fsm.Context, in Subject) (Card, error) {
	if ctx.Actor.Kind != fsm.User {
		return Card{}, identity.ErrAuthRequired
	}
	c, own := Owned(ctx, store.ID(ctx.Actor.ID), in.ID)
	if !own || c.RevokedAt != 0 {
		return Card{}, ErrNotOpen
	}
	u := UsageOf(ctx, c.ID)
	c.RevokedAt = ctx.Now
	c.save(ctx, &u)
	c.tell(ctx, RevokedEvent, "mask_revoked")
	return c, nil
}

// RenewCard brings a card into the state that it has by log time: expired, or active
// again in a new month. The leader submits it.
var RenewCard = fsm.Command[Subject, fsm.Nothing]{
	Name: "card.renew/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoCard, ErrNotDue},
	Words: fsm.Words{Title: "Renewal of a card"},
}

func renew(ctx *fsm.Context, in Subject) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	c, ok := cards.Get(ctx, in.ID)
	switch {
	case !ok:
		return fsm.Nothing{}, ErrNoCard
	case c.Due == 0 || c.Due > ctx.Now:
		return fsm.Nothing{}, ErrNotDue
	}
	u := UsageOf(ctx, c.ID)
	c.save(ctx, &u)
	return fsm.Nothing{}, nil
}
