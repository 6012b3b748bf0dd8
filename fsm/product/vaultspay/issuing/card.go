// Package issuing is the life of payment cards: order, plastic, activation, reports,
// successors and expiry. Numbers and PINs reach it encrypted or as keyed hashes.
package issuing

import (
	"fmt"
	"time"

	"coffer/fsm"
	"coffer/fsm/serial"
	"coffer/fsm/settings"
	"coffer/store"
)

// Card is one issue of a card number. Rows are never removed, so no number is used again.
type Card struct {
	Number  uint64   `cbor:"1,keyasint"`
	Tenant  string   `cbor:"2,keyasint"`
	Token   uint64   `cbor:"3,keyasint"` // nine digits
	User    store.ID `cbor:"4,keyasint"`
	Holder  uint64   `cbor:"5,keyasint"` // number of the user
	Account uint64   `cbor:"6,keyasint"`
	// Lineage is the number of the first card that this one succeeds, else its own.
	// Controls, limits and their use are kept under it.
	Lineage   uint64   `cbor:"7,keyasint"`
	Tier      Tier     `cbor:"8,keyasint"`
	Type      Type     `cbor:"9,keyasint"`
	Name      string   `cbor:"10,keyasint"` // encrypted
	PAN       PAN      `cbor:"11,keyasint"`
	Issue     uint8    `cbor:"12,keyasint,omitempty"` // renewals of the PAN before this card
	Expiry    Month    `cbor:"13,keyasint"`
	PIN       PIN      `cbor:"14,keyasint"`
	Status    Status   `cbor:"15,keyasint"`
	Reason    string   `cbor:"16,keyasint"`           // of the status; those of people are encrypted
	Enrolled  bool     `cbor:"17,keyasint,omitempty"` // in 3-D Secure
	Plastic   Plastic  `cbor:"18,keyasint"`
	Report    uint64   `cbor:"19,keyasint,omitempty"` // the open one
	Reported  Incident `cbor:"20,keyasint,omitempty"` // by a report that is open or has led to a replacement
	Successor uint64   `cbor:"21,keyasint,omitempty"`
	Times     Times    `cbor:"22,keyasint"`
	// Stop is Frozen or Blocked while the number is. It outlasts the expiry, and passes to a renewal.
	Stop Status `cbor:"23,keyasint,omitempty" since:"4"`
}

// Type tells whether a card has plastic.
type Type string

// The types. A virtual card is physical once its conversion is approved.
const (
	Virtual  Type = "VIRTUAL"
	Physical Type = "PHYSICAL"
)

// Tier is what a card keeps of its tier, whatever becomes of the settings.
type Tier struct {
	ID       uint64 `cbor:"1,keyasint"`
	Title    string `cbor:"2,keyasint"`
	Network  string `cbor:"3,keyasint"` // VISA or MASTERCARD
	Currency string `cbor:"4,keyasint"`
	Funding  string `cbor:"5,keyasint"`
	Category string `cbor:"6,keyasint"`
	Consumer string `cbor:"7,keyasint"`
	Months   int64  `cbor:"8,keyasint"`
}

// TierOf is what a new card keeps of a tier.
func TierOf(t settings.Tier) Tier {
	return Tier{t.ID, t.Title, t.Network, t.Currency, t.Funding, t.Category, t.Consumer, t.Months}
}

// PAN is a card number as state may hold it.
type PAN struct {
	Hash     string `cbor:"1,keyasint"` // keyed
	Sealed   string `cbor:"2,keyasint"` // under the holder's key
	LastFour string `cbor:"3,keyasint"`
}

// PIN is zero until one is set.
type PIN struct {
	Hash   string `cbor:"1,keyasint,omitempty"` // keyed, of PAN and PIN
	Sealed string `cbor:"2,keyasint,omitempty"` // under the holder's key
}

// Times are those of a card.
type Times struct {
	Created   store.Time `cbor:"1,keyasint"`
	Updated   store.Time `cbor:"2,keyasint"`
	Activated store.Time `cbor:"3,keyasint,omitempty"`
	Due       store.Time `cbor:"4,keyasint,omitempty"` // for renewal or expiry; zero once it has ended
}

// Month counts months from January of the year 0. Zero is none.
type Month uint32

// MonthOf is the month of an instant, in UTC.
func MonthOf(t store.Time) Month { return Month(t.Std().Year()*12 + int(t.Std().Month()) - 1) }

// End is the first instant after the month.
func (m Month) End() store.Time {
	return store.TimeOf(time.Date(0, time.Month(m+2), 1, 0, 0, 0, 0, time.UTC))
}

// String is MM/YY, as on a card.
func (m Month) String() string { return fmt.Sprintf("%02d/%02d", m%12+1, m/12%100) }

// Cards numbers cards. Its lists are by tenant and by user.
const Cards serial.Kind = "card"

var (
	cards   = store.NewTable("issuing.cards", func(c *Card) serial.Key { return serial.KeyOf(c.Tenant, c.Number) })
	byToken = store.AddUnique(cards, "token", func(c *Card) (store.Uint64, bool) { return store.Uint64(c.Token), true })
	byPAN   = store.AddUnique(cards, "pan", func(c *Card) (serial.Key, bool) { return serial.KeyOf(c.PAN.Hash, uint64(c.Issue)), true })
)

// ErrNoCard answers for a card that does not exist, or is of another tenant.
var ErrNoCard = fsm.Reject(fsm.NotFound, "issued_card_not_found")

// Get returns a card of a tenant.
func Get(r store.Reader, tenant string, number uint64) (Card, bool) {
	return cards.Get(r, serial.KeyOf(tenant, number))
}

// ByToken returns the card of a token, to its own tenant only.
func ByToken(r store.Reader, tenant string, token uint64) (Card, bool) {
	if c, ok := byToken.Get(r, store.Uint64(token)); ok && c.Tenant == tenant {
		return c, true
	}
	return Card{}, false
}

// Issues lists the cards of a tenant that have a PAN, the oldest first; at most 100.
func Issues(r store.Reader, tenant, hash string) (list []Card) {
	for {
		c, ok := byPAN.Get(r, serial.KeyOf(hash, uint64(len(list))))
		if !ok || c.Tenant != tenant {
			return list
		}
		list = append(list, c)
	}
}

// Taken tells that a card of any tenant has or had a PAN.
func Taken(r store.Reader, hash string) bool {
	_, taken := byPAN.Get(r, serial.KeyOf(hash, 0))
	return taken
}

// FindTier returns a tier of the settings.
func FindTier(r store.Reader, id uint64) (settings.Tier, bool) {
	for _, t := range settings.Tiers.Of(r) {
		if t.ID == id {
			return t, true
		}
	}
	return settings.Tier{}, false
}

// Terms are the switches of the card's tier as they are now. Cards of a tier that is
// gone keep all safeguards.
func (c *Card) Terms(r store.Reader) settings.Tier {
	if t, ok := FindTier(r, c.Tier.ID); ok {
		return t
	}
	return settings.Tier{ID: c.Tier.ID, Types: string(c.Type), Months: c.Tier.Months, ThreeDS: true, FraudRules: true, Limits: true}
}

// Expired tells that the expiry month is over, whether the leader has noticed or not.
func (c *Card) Expired(now store.Time) bool { return c.Expiry.End() <= now }

// Activated tells that the card has been active. A converted one stays so, see Converting.
func (c *Card) Activated() bool { return c.Times.Activated != 0 }

// Converting tells that the card pays online, but its plastic is not activated yet.
func (c *Card) Converting() bool { return c.Plastic.Conversion == Approved }
