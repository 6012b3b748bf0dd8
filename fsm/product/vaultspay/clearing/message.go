package clearing

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/fsm/settings"
	"coffer/store"
)

// Message is what the card network sends. Amounts are from 0, for absent, to ledger.MaxAmount.
type Message struct {
	Reference string            `cbor:"1,keyasint"` // names it for ever, among messages of all kinds
	Facts     string            `cbor:"2,keyasint"` // keyed hash of its kind and content
	Card      issuing.Presented `cbor:"3,keyasint,omitempty"`
	Money     account.Money     `cbor:"4,keyasint,omitempty"` // the merchant's
	Billed    ledger.Amount     `cbor:"5,keyasint,omitempty"` // by the network, in the currency of the account
	Merchant  Merchant          `cbor:"6,keyasint,omitempty"`
	// The authorization that it follows, by number or by reference.
	Authorization uint64 `cbor:"7,keyasint,omitempty"`
	Follows       string `cbor:"8,keyasint,omitempty"`
	Partial       bool   `cbor:"9,keyasint,omitempty"` // more clearings are to come
}

// Merchant is what rules look at. State keeps only Sealed.
type Merchant struct {
	Sealed   string `cbor:"1,keyasint,omitempty"` // an account.Merchant under the holder's key
	MCC      string `cbor:"2,keyasint,omitempty"`
	Country  string `cbor:"3,keyasint,omitempty"`
	Acceptor string `cbor:"4,keyasint,omitempty"`
}

func (m *Merchant) abroad(r store.Reader) bool {
	return m.Country != "" && m.Country != settings.HomeCountry.Of(r)
}

// ErrMessage says in "field" and "reason" why a message cannot be booked.
var ErrMessage = fsm.Reject(fsm.Invalid, "network_message_invalid")

func invalid(field, reason string) error {
	return ErrMessage.With(fsm.Text("field", field), fsm.Text("reason", reason))
}

// original returns the authorization that the message follows. It is nil where the message
// has only a card to go by. The record of clearings that have overtaken it stands in for it.
func (m *Message) original(r store.Reader, tenant string) (*payment, error) {
	number, field := m.Authorization, "authorizationId"
	if m.Follows != "" {
		first, _ := receipts.Find(r, tenant, m.Follows)
		if number != 0 && number != first.Authorization {
			return nil, invalid("originalReference", "does not agree with authorizationId")
		}
		number, field = first.Authorization, "originalReference"
	}
	p, found := paymentOf(r, tenant, number)
	if !found && m.Follows != "" {
		if e, _ := earlies.Get(r, earlyName(tenant, m.Follows)); e.Cleared != 0 {
			t, _ := account.TransactionOf(r, tenant, e.Cleared)
			p, found = withCard(r, t), true
		}
	}
	switch {
	case !found && (m.Authorization != 0 || m.Card.PAN == ""):
		return nil, invalid(field, "does not exist")
	case found && m.Card.PAN != "" && m.Card.PAN != p.card.PAN.Hash:
		return nil, invalid("pan", "does not agree with "+field)
	}
	return p, nil
}

// CardIn returns the card that a message is about.
func (m *Message) CardIn(r store.Reader, tenant string) (issuing.Card, bool) {
	if m.Card.PAN != "" {
		return m.Card.Card(r, tenant)
	}
	if p, _ := m.original(r, tenant); p != nil {
		return p.card, p.card.Number != 0
	}
	return issuing.Card{}, false
}

// alone begins the record of a message that no approved authorization stands behind.
func (m *Message) alone(ctx *fsm.Context, of account.Type) (*payment, error) {
	card, found := m.CardIn(ctx, ctx.Actor.Tenant)
	switch {
	case !found:
		return nil, invalid("pan", "does not exist")
	case m.Money.Amount == 0:
		return nil, errNoAmount
	}
	p := begin(ctx, &card, card.Account, of)
	m.Money.Currency, p.Card.ResponseCode = cmp.Or(m.Money.Currency, p.Currency), Approved
	return p, p.describe(ctx, m)
}

var errNoAmount = invalid("amount", "is required where nothing is held")

// once makes the handler of a message that follows an authorization, or none. The same
// message again gets its first answer.
func once(book func(ctx *fsm.Context, m *Message, original *payment) (Posting, error)) func(*fsm.Context, Message) (Answer, error) {
	return func(ctx *fsm.Context, m Message) (Answer, error) {
		tenant := ctx.Actor.Tenant
		if first, used, err := receipts.Recall(ctx, tenant, m.Reference, m.Facts); used {
			return first.answer(ctx, tenant), err
		}
		p, err := m.original(ctx, tenant)
		if err != nil {
			return Answer{}, err
		}
		if p != nil {
			m.Money.Currency, m.Merchant.Sealed = cmp.Or(m.Money.Currency, p.Card.Original.Currency), cmp.Or(m.Merchant.Sealed, p.Card.Merchant)
		}
		var kept receipt
		if kept.Posting, err = book(ctx, &m, p); err != nil {
			return Answer{}, err
		}
		if p != nil && p.stage() != Unasked {
			kept.Authorization, kept.Standing = p.Number, p.standing()
		}
		receipts.Keep(ctx, tenant, m.Reference, m.Facts, kept)
		return kept.answer(ctx, tenant), nil
	}
}
