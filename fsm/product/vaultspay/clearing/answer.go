package clearing

import (
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/store"
)

// Answer is what the network is told. A part that does not apply is zero.
type Answer struct {
	Authorization Authorization `cbor:"1,keyasint,omitempty"`
	Posting       Posting       `cbor:"2,keyasint,omitempty"`
	Question      Question      `cbor:"3,keyasint,omitempty"`
}

// Authorization is one as it stood at some moment.
type Authorization struct {
	Number    uint64        `cbor:"1,keyasint,omitempty"`
	UUID      string        `cbor:"2,keyasint,omitempty"` // of its record, which has the same number; empty without one
	Reference string        `cbor:"3,keyasint,omitempty"`
	Card      uint64        `cbor:"4,keyasint,omitempty"`
	Token     uint64        `cbor:"5,keyasint,omitempty"`
	Standing  Standing      `cbor:"6,keyasint,omitempty"`
	Code      uint64        `cbor:"7,keyasint,omitempty"` // of six digits, for receipts
	Money     account.Money `cbor:"8,keyasint,omitempty"` // the merchant's
	Billed    account.Money `cbor:"9,keyasint,omitempty"`
	Rate      string        `cbor:"10,keyasint,omitempty"` // empty for 1
	At        store.Time    `cbor:"11,keyasint,omitempty"`
	ExpiresAt store.Time    `cbor:"12,keyasint,omitempty"` // if it is approved
	Inquiry   bool          `cbor:"13,keyasint,omitempty"`
	Available ledger.Amount `cbor:"14,keyasint,omitempty"` // for an inquiry
	Decline   Decline       `cbor:"15,keyasint,omitempty"`
}

// Standing is all that changes of an authorization. Amounts are in the currency of the account.
type Standing struct {
	Stage     Stage         `cbor:"1,keyasint,omitempty"`
	DecidedBy Decider       `cbor:"2,keyasint,omitempty"`
	Charges   ledger.Amount `cbor:"3,keyasint,omitempty"`
	Held      ledger.Amount `cbor:"4,keyasint,omitempty"` // with its charges
	Captured  ledger.Amount `cbor:"5,keyasint,omitempty"`
	Reversed  ledger.Amount `cbor:"6,keyasint,omitempty"`
	Refunded  ledger.Amount `cbor:"7,keyasint,omitempty"`
}

// Posting is what one clearing or refund has booked.
type Posting struct {
	Record  uint64        `cbor:"1,keyasint,omitempty"`
	UUID    string        `cbor:"2,keyasint,omitempty"`
	Card    uint64        `cbor:"3,keyasint,omitempty"`
	Money   account.Money `cbor:"4,keyasint,omitempty"` // the merchant's
	Billed  account.Money `cbor:"5,keyasint,omitempty"`
	Charges ledger.Amount `cbor:"6,keyasint,omitempty"`
}

// receipt is what a reference keeps, so that its first answer can be made again.
type receipt struct {
	Authorization uint64     `cbor:"1,keyasint,omitempty"`
	Standing      Standing   `cbor:"2,keyasint,omitempty"`
	Posting       Posting    `cbor:"3,keyasint,omitempty"`
	WaitsSince    store.Time `cbor:"4,keyasint,omitempty" since:"2"` // of a reversal that came before its authorization
}

const receipts account.References[receipt] = "network"

// Find returns an authorization of a tenant as it stands.
func Find(r store.Reader, tenant string, number uint64) (Authorization, bool) {
	p, ok := paymentOf(r, tenant, number)
	if !ok {
		return Authorization{}, false
	}
	return p.authorization(p.standing()), true
}

// Decided returns the answer to the request of a reference; false until it is decided.
func Decided(r store.Reader, tenant, reference string) (Answer, bool) {
	first, ok := receipts.Find(r, tenant, reference)
	if !ok || first.Standing.Stage == Deciding {
		return Answer{}, false
	}
	return first.answer(r, tenant), true
}

func (k *receipt) answer(r store.Reader, tenant string) Answer {
	a := Answer{Authorization: Authorization{At: k.WaitsSince}, Posting: k.Posting}
	if p, ok := paymentOf(r, tenant, k.Authorization); ok {
		a.Authorization = p.authorization(k.Standing)
	}
	return a
}

func (p *payment) standing() Standing {
	c := &p.Card
	return Standing{p.stage(), Decider(c.DecidedBy), p.Charges.Total(), p.Held, c.Captured.Billed, c.Reversed, c.Refunded.Billed}
}

func (p *payment) authorization(s Standing) Authorization {
	c := &p.Card
	a := Authorization{
		Number: p.Number, Reference: p.Reference, Card: c.Number, Token: p.card.Token, Standing: s, Rate: c.Rate, At: p.At,
		Money: p.original(c.Asked), Billed: account.Money{Amount: c.Asked.Billed, Currency: p.card.Tier.Currency},
	}
	if p.listed() {
		a.UUID = p.UUID()
	}
	if s.Stage == Declined {
		a.Decline = Decline{c.ResponseCode, c.DeclineReason}
		return a
	}
	a.Code, a.ExpiresAt, a.Inquiry, a.Available = 100_000+p.Tag%900_000, c.ExpiresAt, p.Type == Inquiry, c.Available
	return a
}

// original is a part as the merchant's money.
func (p *payment) original(part account.Part) account.Money {
	return account.Money{Amount: part.Original, Currency: p.Card.Original.Currency}
}
