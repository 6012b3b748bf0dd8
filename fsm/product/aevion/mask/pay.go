package mask

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/reputation"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/product/aevion/risk"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Rejections of charges. Those from ErrRevoked on decline: the charge is kept and told.
var (
	ErrNotOwner   = fsm.Reject(fsm.Forbidden, "card_of_another")
	ErrRevoked    = fsm.Reject(fsm.Conflict, "card_revoked")
	ErrExpired    = fsm.Reject(fsm.Conflict, "card_expired")
	ErrCurrency   = fsm.Reject(fsm.Conflict, "card_in_another_currency")
	ErrMerchant   = fsm.Reject(fsm.Conflict, "merchant_not_allowed")
	ErrCategory   = fsm.Reject(fsm.Conflict, "category_not_allowed")
	ErrCountry    = fsm.Reject(fsm.Conflict, "country_not_allowed")
	ErrChannel    = fsm.Reject(fsm.Conflict, "channel_not_allowed")
	ErrAboveLimit = fsm.Reject(fsm.Conflict, "card_limit_exceeded")
	ErrRisk       = fsm.Reject(fsm.Conflict, "risk_too_high")
	ErrNoFunds    = fsm.Reject(fsm.Conflict, "insufficient_funds")
)

// Name is a text of somebody's own that controls compare.
type Name struct {
	Hash string `cbor:"1,keyasint,omitempty"` // keyed, of its plain form; also for the chain
	Text string `cbor:"2,keyasint,omitempty"` // encrypted
}

// Order is the input of ChargeCard. A merchant knows the number of a card, its owner the
// id.
type Order struct {
	Proof     string        `cbor:"1,keyasint,omitempty"` // keyed hash of the number
	Card      store.ID      `cbor:"2,keyasint,omitempty"`
	Amount    ledger.Amount `cbor:"3,keyasint"`
	Currency  string        `cbor:"4,keyasint,omitempty"` // empty for the card's
	Merchant  Name          `cbor:"5,keyasint"`
	Category  Name          `cbor:"6,keyasint"`
	Country   string        `cbor:"7,keyasint,omitempty"`
	Channel   string        `cbor:"8,keyasint,omitempty"`
	Reference string        `cbor:"9,keyasint,omitempty"`
	// Booking has the score that a risky charge costs its merchant.
	Booking wallet.Booking `cbor:"10,keyasint"`
}

// Charged is a charge that was paid, as who has charged may know it.
type Charged struct {
	ID          store.ID      `cbor:"1,keyasint"`
	Card        store.ID      `cbor:"2,keyasint"`
	Amount      ledger.Amount `cbor:"3,keyasint"`
	Currency    string        `cbor:"4,keyasint"`
	Risk        int64         `cbor:"5,keyasint,omitempty"`
	Flagged     bool          `cbor:"6,keyasint,omitempty"`
	Left        ledger.Amount `cbor:"7,keyasint,omitempty"` // of the card's limit
	Ended       bool          `cbor:"8,keyasint,omitempty"` // the card was for one payment
	Transaction string        `cbor:"9,keyasint,omitempty"` // of a wallet of theirs
	Entry       string        `cbor:"10,keyasint"`
	At          store.Time    `cbor:"11,keyasint"`
	Repeated    bool          `cbor:"12,keyasint,omitempty"`           // answered from the reference
	Model       string        `cbor:"13,keyasint,omitempty" since:"4"` // that has scored it
}

// result is the charge for who has made it.
func (c *Charge) result() Charged {
	out := Charged{ID: c.ID, Card: c.Card, Amount: c.Amount, Currency: c.Currency, Risk: c.Risk, Flagged: c.Flagged(),
		Left: c.Left, Ended: c.Ended, Transaction: c.Transaction, Entry: c.Entry, At: c.At}
	if c.Verdict != nil {
		out.Model = c.Verdict.Model
	}
	if c.By != c.Owner {
		out.Transaction = c.Received()
	}
	return out
}

// ChargeCard authorizes a payment by card and settles it, both or none.
var ChargeCard = fsm.Command[Order, Charged]{
	Name: "card.charge/1",
	Rejects: fsm.Rejections{identity.ErrAuthRequired, ErrNoCard, ErrNotOwner, wallet.ErrRefConflict, ledger.ErrUnfounded,
		ErrRevoked, ErrExpired, ErrCurrency, ErrMerchant, ErrCategory, ErrCountry, ErrChannel, ErrAboveLimit, ErrRisk, ErrNoFunds},
	Words: fsm.Words{Title: "Card charge"},
}

// attempt is a charge while it is being judged.
type attempt struct {
	order    *Order
	card     Card
	usage    Usage
	merchant store.ID // who has charged, unless it is the owner
	charge   Charge

	assessment risk.Assessment // counts if the charge has Inputs
}

func charge(ctx *fsm.Context, o Order) (Charged, error) {
	if ctx.Actor.Kind != fsm.User {
		return Charged{}, identity.ErrAuthRequired
	}
	by := store.ID(ctx.Actor.ID)
	c, err := o.find(ctx, by)
	if err != nil {
		return Charged{}, err
	}
	if first, used := o.earlier(ctx, by); used {
		if first.Card != c.ID || first.Amount != o.Amount {
			return Charged{}, wallet.ErrRefConflict
		}
		again := first.result()
		again.Repeated = true
		return again, nil
	}
	a := attempt{order: &o, card: c, usage: UsageOf(ctx, c.ID), charge: Charge{
		ID: idOf(ctx, charges.Length(ctx)), Card: c.ID, Owner: c.Owner, By: by, Amount: o.Amount, Currency: cmp.Or(o.Currency, c.Terms.Currency),
		Merchant: o.Merchant.Text, Category: o.Category.Text, Country: o.Country, Reference: o.Reference, At: ctx.Now,
	}}
	if by != c.Owner {
		a.merchant = by
	}
	refusal, err := a.decide(ctx)
	if err != nil {
		return Charged{}, err
	}
	a.settle(ctx, refusal)
	if refusal != nil {
		return Charged{}, fsm.Declined(refusal.With(a.charge.details()...))
	}
	return a.charge.result(), nil
}

// earlier returns the charge that the reference was first used for.
func (o *Order) earlier(ctx *fsm.Context, by store.ID) (first Charge, used bool) {
	if o.Reference == "" {
		return first, false
	}
	known, used := references.Get(ctx, store.PairOf(by, store.Text(o.Reference)))
	if used {
		first = charges.At(ctx, known.Charge)
	}
	return first, used
}

// find returns the card that an order means.
func (o *Order) find(ctx *fsm.Context, by store.ID) (c Card, err error) {
	ok := false
	if o.Proof != "" {
		c, ok = byProof.Get(ctx, store.Text(o.Proof))
	} else {
		c, ok = cards.Get(ctx, o.Card)
	}
	switch {
	case !ok || c.Tenant != ctx.Actor.Tenant:
		return Card{}, ErrNoCard
	case o.Proof == "" && c.Owner != by:
		return Card{}, ErrNotOwner
	}
	return c, nil
}

// decide pays unless something speaks against it, and returns what does.
func (a *attempt) decide(ctx *fsm.Context) (refusal *fsm.Rejection, err error) {
	if refusal = a.forbidden(ctx); refusal != nil {
		a.charge.Risk = MaxRisk
		return refusal, nil
	}
	a.assess(ctx)
	if a.charge.Risk >= DeclinedFrom {
		return ErrRisk, nil
	}
	err = a.pay(ctx)
	if refused, ok := fsm.AsRejection(err); ok && refused.Kind != fsm.Unavailable {
		return ErrNoFunds, nil // balance, limits and KYC of the owner are nothing for a merchant
	}
	return nil, err
}

// forbidden returns the first thing that the card itself has against a charge.
func (a *attempt) forbidden(ctx *fsm.Context) *fsm.Rejection {
	if _, here := identity.Active(ctx, a.card.Tenant, a.card.Owner); !here {
		return ErrRevoked // cards end with their owner's account
	}
	terms, left := &a.card.Terms, a.usage.Left(&a.card, ctx.Now)
	switch a.card.StatusAt(left, ctx.Now) {
	case Revoked:
		return ErrRevoked
	case Expired:
		return ErrExpired
	}
	switch {
	case a.charge.Currency != terms.Currency:
		return ErrCurrency
	case terms.Loyal && a.merchant != "" && a.usage.Merchant != "" && a.merchant != a.usage.Merchant:
		return ErrMerchant
	}
	if refusal := terms.forbids(a.order); refusal != nil {
		return refusal
	}
	if a.order.Amount > left {
		return ErrAboveLimit
	}
	return nil
}

// settle keeps the charge, and leaves what follows from it.
func (a *attempt) settle(ctx *fsm.Context, refusal *fsm.Rejection) {
	c := &a.charge
	a.usage.remember(ctx.Now)
	if refusal == nil {
		a.usage.spend(&a.card, ctx.Now, c.Amount)
		a.usage.Merchant, a.usage.Country = cmp.Or(a.usage.Merchant, a.merchant), cmp.Or(a.usage.Country, c.Country)
		if c.Left, c.Ended = a.usage.Left(&a.card, ctx.Now), a.card.Terms.Once; c.Ended {
			a.card.RevokedAt = ctx.Now
		}
		a.card.save(ctx, &a.usage)
	} else {
		c.Refusal = refusal.Code
		outbox.Emit(ctx, outbox.Event{Kind: DeclinedEvent, Users: []store.ID{c.Owner}, Facts: []fsm.Detail{fsm.Text(wallet.ChargeID, string(c.ID))}})
	}
	c.save(ctx, &a.usage)
	if c.Inputs != nil {
		a.assessment.Keep(ctx, refusal == nil)
	}
	if !c.Flagged() {
		return
	}
	outbox.Notify(ctx, outbox.Notice{User: c.Owner, Kind: "charge_flagged", Ref: string(c.ID), Amount: int64(c.Amount), Currency: c.Currency})
	if booking := a.order.Booking; a.merchant != "" && booking.Score != "" {
		reputation.Add(ctx, reputation.Event{Tenant: a.card.Tenant, User: a.merchant, Kind: booking.Score, Source: booking.Module, Weight: booking.Weight})
	}
}

// details are what whoever has charged may know of a declined charge.
func (c *Charge) details() []fsm.Detail {
	return []fsm.Detail{
		fsm.Text(wallet.ChargeID, string(c.ID)), fsm.Text(cardID, string(c.Card)), fsm.Number("amount", int64(c.Amount)),
		fsm.Text("currency", c.Currency), fsm.Number("riskScore", c.Risk),
	}
}
