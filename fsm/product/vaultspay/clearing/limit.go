package clearing

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/store"
)

// Limit is one of a card or of a user, with its use in a currency.
type Limit struct {
	ID       uint64        `cbor:"1,keyasint"`
	Limit    account.Limit `cbor:"2,keyasint"`
	Currency string        `cbor:"3,keyasint"`
	Holder   uint64        `cbor:"4,keyasint"`
	Card     uint64        `cbor:"5,keyasint,omitempty"`
	Network  string        `cbor:"6,keyasint,omitempty"` // of the card
}

// The id of a card's limit is its slot. That of a user's has to name user and currency too.
const (
	idsPerCurrency = 100
	idsPerHolder   = 100 * idsPerCurrency
)

// usualCurrency is that of the limits of a user without accounts.
const usualCurrency = "AED"

// CardLimits returns those of purchases, then those of withdrawals.
func CardLimits(r store.Reader, card *issuing.Card, now store.Time) (list []Limit) {
	for _, of := range []account.Type{account.Purchase, account.Withdrawal} {
		for _, l := range account.Limits(r, account.OfCard(card.Lineage), of, card.Tier.Currency, now) {
			list = append(list, Limit{l.Slot(), l, card.Tier.Currency, card.Holder, card.Number, card.Tier.Network})
		}
	}
	return list
}

// UserLimits returns those of transfers, once for each currency in which a holder has an account.
// The currencies share the values, but not their use.
func UserLimits(r store.Reader, h holder.Holder, now store.Time) []Limit {
	var currencies []string
	for _, a := range account.OfHolder(r, h.Tenant, h.Number) {
		if a.Primary {
			currencies = append(currencies, a.Currency)
		}
	}
	if currencies == nil {
		currencies = []string{usualCurrency}
	}
	return transferLimits(r, h.Number, currencies, now)
}

func transferLimits(r store.Reader, user uint64, currencies []string, now store.Time) (list []Limit) {
	for _, currency := range currencies {
		first := user*idsPerHolder + uint64(slices.Index(account.Currencies, currency)+1)*idsPerCurrency
		for _, l := range account.Limits(r, account.OfUser(user), account.Transfer, currency, now) {
			list = append(list, Limit{ID: first + l.Slot(), Limit: l, Currency: currency, Holder: user})
		}
	}
	return list
}

// NewLimit is the input of SetLimit.
type NewLimit struct {
	ID    uint64       `cbor:"1,keyasint"`
	Type  account.Type `cbor:"2,keyasint"`
	Card  uint64       `cbor:"3,keyasint,omitempty"` // 0 for a limit of a user
	Value int64        `cbor:"4,keyasint,omitempty"`
}

// Rejections of SetLimit.
var (
	ErrNoLimit    = fsm.Reject(fsm.NotFound, "limit_not_found")
	ErrLimitType  = fsm.Reject(fsm.Invalid, "limit_of_other_type")
	ErrLimitValue = fsm.Reject(fsm.Invalid, "limit_out_of_range") // names the "highest"
)

// SetLimit changes a limit within what settings allow.
var SetLimit = fsm.Command[NewLimit, Limit]{Name: "clearing.set_limit/1", Rejects: unchangeable.And(ErrNoLimit, ErrLimitType, ErrLimitValue)}

func setLimit(ctx *fsm.Context, c NewLimit) (Limit, error) {
	subject, list, err := c.among(ctx)
	at := slices.IndexFunc(list, func(l Limit) bool { return l.ID == c.ID })
	switch {
	case err != nil:
		return Limit{}, err
	case at < 0:
		return Limit{}, ErrNoLimit
	case list[at].Limit.Type != c.Type:
		return Limit{}, ErrLimitType
	case c.Value < 0 || c.Value > list[at].Limit.Highest:
		return Limit{}, ErrLimitValue.With(fsm.Number("highest", list[at].Limit.Highest))
	}
	list[at].Limit.Value = c.Value
	account.Choose(ctx, subject, list[at].Limit)
	return list[at], nil
}

// among returns whose limit is meant, with all of theirs.
func (c *NewLimit) among(ctx *fsm.Context) (account.Subject, []Limit, error) {
	if c.Card != 0 {
		card, err := changeable(ctx, c.Card)
		return account.OfCard(card.Lineage), CardLimits(ctx, &card, ctx.Now), err
	}
	h, ok := holder.Get(ctx, ctx.Actor.Tenant, c.ID/idsPerHolder)
	if !ok {
		return "", nil, ErrNoLimit
	}
	return account.OfUser(h.Number), transferLimits(ctx, h.Number, account.Currencies, ctx.Now), nil
}
