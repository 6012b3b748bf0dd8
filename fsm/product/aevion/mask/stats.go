package mask

import (
	"fmt"
	"slices"

	"coffer/fsm/ledger"
	"coffer/store"
)

// Counts is how many charges there are in each state.
type Counts struct {
	Authorized int64 `cbor:"1,keyasint,omitempty"`
	Declined   int64 `cbor:"2,keyasint,omitempty"`
	Refunded   int64 `cbor:"3,keyasint,omitempty"`
}

// Of returns the count of a state, or of all for an empty one.
func (c Counts) Of(s ChargeStatus) int64 {
	if s == "" {
		return c.Authorized + c.Declined + c.Refunded
	}
	return *c.of(s)
}

func (c *Counts) of(s ChargeStatus) *int64 {
	switch s {
	case Declined:
		return &c.Declined
	case Refunded:
		return &c.Refunded
	}
	return &c.Authorized
}

// refund turns a payment into one that was refunded.
func (c *Counts) refund() { c.Authorized, c.Refunded = c.Authorized-1, c.Refunded+1 }

// Stats are a user's cards and what they were used for.
type Stats struct {
	Owner     store.ID `cbor:"1,keyasint"`
	Active    int64    `cbor:"2,keyasint,omitempty"`
	Exhausted int64    `cbor:"3,keyasint,omitempty"`
	Expired   int64    `cbor:"4,keyasint,omitempty"`
	Revoked   int64    `cbor:"5,keyasint,omitempty"`
	Charges   Counts   `cbor:"6,keyasint"`            // of the user's cards
	Made      Counts   `cbor:"7,keyasint"`            // by the user, of any card
	Risk      int64    `cbor:"8,keyasint,omitempty"`  // sum over the charges of the user's cards
	Paid      []Sum    `cbor:"9,keyasint,omitempty"`  // by currency, less refunds
	Last      uint64   `cbor:"10,keyasint,omitempty"` // number + 1 of the latest charge of a card
	LastMade  uint64   `cbor:"11,keyasint,omitempty"` // and of the latest one made
}

// Sum is an amount in a currency.
type Sum struct {
	Currency string        `cbor:"1,keyasint"`
	Amount   ledger.Amount `cbor:"2,keyasint"`
}

var stats = store.NewTable("card.stats", func(s *Stats) store.ID { return s.Owner }).Scattered(store.ByKey)

// StatsOf returns the statistics of a user.
func StatsOf(r store.Reader, user store.ID) Stats {
	s, _ := stats.Get(r, user)
	s.Owner = user
	return s
}

// Cards returns how many cards are in a state; without one, those that Of visits.
func (s Stats) Cards(status Status, all bool) int64 {
	switch {
	case status != "":
		return *s.of(status)
	case all:
		return s.Active + s.Exhausted + s.Expired + s.Revoked
	}
	return s.Active + s.Exhausted
}

func (s *Stats) of(status Status) *int64 {
	switch status {
	case Exhausted:
		return &s.Exhausted
	case Expired:
		return &s.Expired
	case Revoked:
		return &s.Revoked
	}
	return &s.Active
}

// spend adds to what was paid in a currency. Rows share no memory.
func (s *Stats) spend(currency string, amount ledger.Amount) {
	s.Paid = slices.Clone(s.Paid)
	at := slices.IndexFunc(s.Paid, func(sum Sum) bool { return sum.Currency == currency })
	if at < 0 {
		at, s.Paid = len(s.Paid), append(s.Paid, Sum{Currency: currency})
	}
	if sum, err := s.Paid[at].Amount.Plus(amount); err == nil {
		s.Paid[at].Amount = sum
	}
}

func statsAddUp(v *store.View) error {
	left, ofCards := map[store.ID]Stats{}, map[store.ID]Counts{}
	for _, s := range stats.Scan(v, store.All{}, nil) {
		left[s.Owner] = s
	}
	for _, u := range usages.Scan(v, store.All{}, nil) {
		ofCards[u.Card] = u.Charges
	}
	for _, c := range cards.Scan(v, store.All{}, nil) {
		s := left[c.Owner]
		*s.of(c.Status)--
		left[c.Owner] = s
	}
	for number := range charges.Length(v) {
		c := at(v, number)
		status, s, counts := c.Status(), left[c.Owner], ofCards[c.Card]
		*s.Charges.of(status)--
		s.Risk -= c.Risk
		if c.Refusal == "" {
			s.spend(c.Currency, c.Refunded-c.Amount)
		}
		left[c.Owner] = s
		s = left[c.By]
		*s.Made.of(status)--
		left[c.By] = s
		*counts.of(status)--
		ofCards[c.Card] = counts
	}
	for _, s := range stats.Scan(v, store.All{}, nil) {
		rest := left[s.Owner]
		wrong := slices.ContainsFunc(rest.Paid, func(sum Sum) bool { return sum.Amount != 0 })
		if rest.Paid = nil; wrong || rest.Active|rest.Exhausted|rest.Expired|rest.Revoked|rest.Risk != 0 || rest.Charges != (Counts{}) || rest.Made != (Counts{}) {
			return fmt.Errorf("cards and charges of %s are counted wrong: %+v", s.Owner, s)
		}
		delete(left, s.Owner)
	}
	if len(left) > 0 {
		return fmt.Errorf("cards of %d users are not counted", len(left))
	}
	for _, u := range usages.Scan(v, store.All{}, nil) {
		if ofCards[u.Card] != (Counts{}) {
			return fmt.Errorf("charges of card %s are counted wrong: %+v", u.Card, u.Charges)
		}
	}
	return nil
}

// limitsHold wants no card to have paid more than it may.
func limitsHold(v *store.View) error {
	for _, u := range usages.Scan(v, store.All{}, nil) {
		c, _ := cards.Get(v, u.Card)
		for i, s := range u.Spent {
			if i >= len(c.Terms.Limits) || s.Amount < 0 || s.Amount > c.Terms.Limits[i].Amount {
				return fmt.Errorf("card %s has paid %d of %+v", u.Card, s.Amount, c.Terms.Limits)
			}
		}
	}
	return nil
}
