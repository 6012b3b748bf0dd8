package issuing

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/client"
	"coffer/store"
)

// Secret is card data that may be shown.
type Secret string

// The secrets.
const (
	ItsPAN     Secret = "pan"
	ItsExpiry  Secret = "expiry"
	ItsCVV     Secret = "cvv"
	everything Secret = "page"
)

// Look is the input of RevealCard.
type Look struct {
	Subject Subject `cbor:"1,keyasint"`
	At      Secret  `cbor:"2,keyasint"`
}

func (in Look) number() uint64 { return in.Subject.Card }

// mostReveals is how often a card is shown in an hour.
const mostReveals = 30

// ErrReveals says in "retryAfterSeconds" after how many seconds a card is shown again.
var ErrReveals = fsm.Reject(fsm.Limited, "card_revealed_too_often")

// RevealCard allows, counts and records a look. The edge shows nothing before it has succeeded.
var RevealCard = command[Look, Card]("reveal", ErrStatus, ErrReveals, fsm.ErrApproverRequired)

func (c *Card) shows(secret Secret) error {
	if secret == ItsPAN || secret == ItsExpiry {
		return c.in(Ordered, InProgress, Arrived, Active, Frozen)
	}
	return c.in(usable...)
}

func reveal(ctx *fsm.Context, c *Card, in Look) error {
	if err := c.shows(in.At); err != nil {
		return err
	}
	t, since := triesOf(ctx, c), ctx.Now.Add(-store.Hour)
	recent := t.Reveals.after(since)
	if len(recent) >= mostReveals {
		return ErrReveals.With(fsm.Number("retryAfterSeconds", (int64(recent[0]-since)-1)/store.Second+1))
	}
	t.Reveals = append(recent, ctx.Now)
	allTries.Put(ctx, t)
	c.audit(ctx, "card_revealed", fsm.Text("shown", string(in.At)))
	return c.approveAccess(ctx)
}

// Batch is one page of the cards in production.
type Batch struct {
	Cards []uint64 `cbor:"1,keyasint"`
}

// RevealBatch records that the bureau gets the data of some cards.
var RevealBatch = fsm.Command[Batch, fsm.Nothing]{Name: "issuing.reveal_batch/1", Rejects: fsm.Rejections{identity.ErrScopeMissing, fsm.ErrApproverRequired}}

func revealBatch(ctx *fsm.Context, in Batch) (fsm.Nothing, error) {
	if err := client.RefuseFirst(ctx); err != nil {
		return fsm.Nothing{}, err
	}
	for _, number := range in.Cards {
		if c, found := Get(ctx, ctx.Actor.Tenant, number); found {
			c.audit(ctx, "card_revealed", fsm.Text("shown", "production"))
		}
	}
	return fsm.Nothing{}, in.approveAccess(ctx)
}
