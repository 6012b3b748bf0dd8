package mask

import (
	"fmt"
	"iter"
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/product/aevion/risk"
	"coffer/fsm/wallet"
	"coffer/store"
)

// ChargeStatus is the state of a charge.
type ChargeStatus string

// The states of a charge.
const (
	Authorized ChargeStatus = "authorized" // and paid
	Declined   ChargeStatus = "declined"
	Refunded   ChargeStatus = "refunded" // wholly
)

// Charge is one attempt to pay by card. Texts are encrypted under the key of who wrote
// them. Its row never changes: what was refunded stands beside it.
type Charge struct {
	ID        store.ID      `cbor:"1,keyasint"`
	Card      store.ID      `cbor:"2,keyasint"`
	Owner     store.ID      `cbor:"3,keyasint"` // of the card
	By        store.ID      `cbor:"4,keyasint"` // who has charged: a merchant, or the owner
	Amount    ledger.Amount `cbor:"5,keyasint"`
	Currency  string        `cbor:"6,keyasint"`
	Merchant  string        `cbor:"7,keyasint,omitempty"`
	Category  string        `cbor:"8,keyasint,omitempty"`
	Country   string        `cbor:"9,keyasint,omitempty"`
	Refusal   string        `cbor:"10,keyasint,omitempty"` // code of a rejection, empty if it was paid
	Risk      int64         `cbor:"11,keyasint,omitempty"`
	Fired     []string      `cbor:"12,keyasint,omitempty"` // rules that make up the risk
	Reference string        `cbor:"13,keyasint,omitempty"` // own key of who has charged, for good
	At        store.Time    `cbor:"14,keyasint"`
	Before    Before        `cbor:"15,keyasint"`

	// Of what was paid:
	Entry       string        `cbor:"16,keyasint,omitempty"`
	Transaction string        `cbor:"17,keyasint,omitempty"` // as the owner knows it; empty if no wallet has paid
	Waits       bool          `cbor:"18,keyasint,omitempty"` // the merchant had no wallet
	Left        ledger.Amount `cbor:"19,keyasint,omitempty"` // of the card's limit, after it
	Ended       bool          `cbor:"20,keyasint,omitempty"` // the card was for one payment

	// Inputs are the risk.Inputs of a charge that was scored. Verdict is set if a model has given Risk, and
	// RulesRisk is then what the rules would have given. Shadow is what a model has said without effect.
	Inputs    []int64       `cbor:"21,keyasint,omitempty" since:"4"`
	Verdict   *risk.Verdict `cbor:"22,keyasint,omitempty" since:"4"`
	Shadow    *risk.Verdict `cbor:"23,keyasint,omitempty" since:"4"`
	RulesRisk int64         `cbor:"24,keyasint,omitempty" since:"4"`

	Refunded ledger.Amount `cbor:"-"`
}

// Before is where the lists go on that a charge is in: the number + 1 of the charge
// before, 0 for none.
type Before struct {
	Owner uint64 `cbor:"1,keyasint,omitempty"` // of the same owner
	Card  uint64 `cbor:"2,keyasint,omitempty"`
	By    uint64 `cbor:"3,keyasint,omitempty"`
}

// Status is the state that the charge is in.
func (c *Charge) Status() ChargeStatus {
	switch {
	case c.Refusal != "":
		return Declined
	case c.Refunded == c.Amount:
		return Refunded
	}
	return Authorized
}

// Flagged tells that the charge looked unusual. What a control has refused was not judged.
func (c *Charge) Flagged() bool { return c.WasScored() && c.Risk >= FlaggedFrom }

// WasScored reports whether the charge has passed the card's status, locks and limits, after which it gets a score.
func (c *Charge) WasScored() bool {
	return c.Refusal == "" || c.Refusal == ErrRisk.Code || c.Refusal == ErrNoFunds.Code
}

// MerchantAccount is who has charged, unless that is the owner.
func (c *Charge) MerchantAccount() store.ID {
	if c.By == c.Owner {
		return ""
	}
	return c.By
}

// Received is the transaction by which the merchant was paid; empty without one.
func (c *Charge) Received() string {
	if c.Waits || c.Transaction == "" {
		return ""
	}
	return ledger.SiblingOf(c.Transaction, 1)
}

// refunded is what was given back of a charge.
type refunded struct {
	Charge uint64        `cbor:"1,keyasint"` // its number
	Amount ledger.Amount `cbor:"2,keyasint"`
}

// reference is somebody's own key of a charge that was paid.
type reference struct {
	By     store.ID `cbor:"1,keyasint"`
	Text   string   `cbor:"2,keyasint"`
	Charge uint64   `cbor:"3,keyasint"` // its number
}

var (
	charges    = store.NewJournal[Charge]("card.charges")
	refundeds  = store.NewTable("card.refunded", func(f *refunded) store.Uint64 { return store.Uint64(f.Charge) })
	references = store.NewTable("card.references", func(f *reference) store.Pair[store.ID, store.Text] { return store.PairOf(f.By, store.Text(f.Text)) }).Scattered(store.ByKey)
)

// idOf names a charge by its number, so that no index is kept, and by random digits.
func idOf(ctx *fsm.Context, number uint64) store.ID {
	counted := fmt.Sprintf("chg_%016x", number)
	return store.ID(counted) + ctx.NewID("chg")[len(counted):]
}

// find returns the charge with an id, and its number.
func find(r store.Reader, id store.ID) (c Charge, number uint64, ok bool) {
	digits, _ := strings.CutPrefix(string(id), "chg_")
	number, err := strconv.ParseUint(digits[:min(16, len(digits))], 16, 64)
	if err != nil || number >= charges.Length(r) {
		return Charge{}, 0, false
	}
	c = at(r, number)
	return c, number, c.ID == id
}

func at(r store.Reader, number uint64) Charge {
	c := charges.At(r, number)
	sum, _ := refundeds.Get(r, store.Uint64(number))
	c.Refunded = sum.Amount
	return c
}

// List is charges in their order, newest first.
type List struct {
	r    store.Reader
	last uint64 // number + 1 of the newest
	next func(*Charge) (whose store.ID, before uint64)
	of   store.ID

	Counts Counts
}

// ChargesOf lists the charges of a user's cards.
func ChargesOf(r store.Reader, owner store.ID) List {
	s := StatsOf(r, owner)
	return List{r, s.Last, func(c *Charge) (store.ID, uint64) { return c.Owner, c.Before.Owner }, owner, s.Charges}
}

// ChargesOn lists the charges of one card.
func ChargesOn(r store.Reader, card store.ID) List {
	u := UsageOf(r, card)
	return List{r, u.Last, func(c *Charge) (store.ID, uint64) { return c.Card, c.Before.Card }, card, u.Charges}
}

// ChargesBy lists the charges that a user has made.
func ChargesBy(r store.Reader, user store.ID) List {
	s := StatsOf(r, user)
	return List{r, s.LastMade, func(c *Charge) (store.ID, uint64) { return c.By, c.Before.By }, user, s.Made}
}

// Behind visits the charges behind the one with a number + 1, or all for 0, each with its
// own. One that is not in the list leads nowhere.
func (l List) Behind(number uint64) iter.Seq2[uint64, Charge] {
	return func(yield func(uint64, Charge) bool) {
		next := l.last
		if number != 0 {
			if next = 0; number <= charges.Length(l.r) {
				c := charges.At(l.r, number-1)
				if whose, before := l.next(&c); whose == l.of {
					next = before
				}
			}
		}
		for next != 0 {
			c := at(l.r, next-1)
			if !yield(next, c) {
				return
			}
			_, next = l.next(&c)
		}
	}
}

// ChargeOfEvent returns the charge of an event as it was then.
func ChargeOfEvent(r store.Reader, e *outbox.Event) Charge {
	c, _, _ := find(r, store.ID(e.Text(wallet.ChargeID)))
	c.Refunded = 0
	return c
}

// save stores a new charge, and counts it: for its card, its owner and who has made it.
func (c *Charge) save(ctx *fsm.Context, u *Usage) {
	s, maker := StatsOf(ctx, c.Owner), StatsOf(ctx, c.By)
	c.Before = Before{Owner: s.Last, Card: u.Last, By: maker.LastMade}
	last := charges.Add(ctx, *c) + 1
	if c.Reference != "" && c.Refusal == "" {
		references.Put(ctx, reference{By: c.By, Text: c.Reference, Charge: last - 1})
	}
	u.Last, s.Last = last, last
	*u.Charges.of(c.Status())++
	usages.Put(ctx, *u)
	*s.Charges.of(c.Status())++
	s.Risk += c.Risk
	if c.Refusal == "" {
		s.spend(c.Currency, c.Amount)
	}
	stats.Put(ctx, s)
	maker = StatsOf(ctx, c.By) // perhaps the same
	maker.LastMade = last
	*maker.Made.of(c.Status())++
	stats.Put(ctx, maker)
}
