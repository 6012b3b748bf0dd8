package issuing

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/settings"
	"coffer/store"
)

// stock counts the cards that have not ended: of a user, or of one tier of a tenant.
type stock struct {
	Of    store.Text `cbor:"1,keyasint"`
	Cards int64      `cbor:"2,keyasint"`
}

var stocks = store.NewTable("issuing.stocks", func(s *stock) store.Text { return s.Of })

// ErrQuota refuses a card beyond those that a user or a tier may have.
var ErrQuota = fsm.Reject(fsm.Conflict, "card_quota_exceeded")

func (c *Card) stocks() (ofUser, ofTier store.Text) {
	return store.Text(c.User), store.Text(fmt.Sprint(c.Tenant, "/", c.Tier.ID))
}

func inStock(r store.Reader, of store.Text) int64 {
	s, _ := stocks.Get(r, of)
	return s.Cards
}

func count(ctx *fsm.Context, c *Card, delta int64) {
	ofUser, ofTier := c.stocks()
	stocks.Put(ctx, stock{ofUser, inStock(ctx, ofUser) + delta})
	stocks.Put(ctx, stock{ofTier, inStock(ctx, ofTier) + delta})
}

func withinQuotas(r store.Reader, c *Card) error {
	ofUser, ofTier := c.stocks()
	return unless(inStock(r, ofUser) < settings.CardsPerUser.Of(r) && inStock(r, ofTier) < c.Terms(r).Cards, ErrQuota)
}

func holderLeaves(ctx *fsm.Context, h holder.Holder) error {
	return unless(inStock(ctx, store.Text(h.User)) == 0, holder.ErrInUse)
}
