package donation

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// tally is a number that lists and statistics need ready, so that nobody has to look
// at all rows.
type tally struct {
	What   string `cbor:"1,keyasint"`
	Of     string `cbor:"2,keyasint"`
	Number int64  `cbor:"3,keyasint"`
}

// What is counted: the campaigns of a list, the donors of a tenant or of one of its
// categories, the pools of a tenant.
const (
	campaignCount = "campaigns"
	donorCount    = "donors"
	poolCount     = "pools"
)

type tallyKey = store.Pair[store.Text, store.Text]

var tallies = store.NewTable("donation.tallies", func(t *tally) tallyKey { return store.PairOf(store.Text(t.What), store.Text(t.Of)) })

func countOf(r store.Reader, what, of string) int64 {
	t, _ := tallies.Get(r, store.PairOf(store.Text(what), store.Text(of)))
	return t.Number
}

func count(ctx *fsm.Context, what, of string, by int64) {
	tallies.Put(ctx, tally{What: what, Of: of, Number: countOf(ctx, what, of) + by})
}

// Donors is how many have given to the campaigns of a tenant, or to those of a category.
func Donors(r store.Reader, tenant, category string) int64 {
	return countOf(r, donorCount, circle(tenant, category))
}

func circle(tenant, category string) string { return tenant + " " + category }

// Raised is what the campaigns of a category have raised in a currency.
type Raised struct {
	Tenant   string        `cbor:"1,keyasint"`
	Category string        `cbor:"2,keyasint"`
	Currency string        `cbor:"3,keyasint"`
	Amount   ledger.Amount `cbor:"4,keyasint"`
}

type raisedKey = store.Pair[store.Text, store.Pair[store.Text, store.Text]]

func (s *Raised) key() raisedKey {
	return store.PairOf(store.Text(s.Tenant), store.PairOf(store.Text(s.Category), store.Text(s.Currency)))
}

var raised = store.NewTable("donation.raised", (*Raised).key)

// RaisedIn visits what the campaigns of a tenant have raised, by category and currency.
func RaisedIn(r store.Reader, tenant string) iter.Seq2[store.Cursor, Raised] {
	return raised.Scan(r, store.Text(tenant), nil)
}

// supporter is a donor who gives by name, and how often: to a campaign, to a category or
// in a tenant. Such a donor counts once there. Anonymous donations count one by one: a
// count that does not rise would tell that somebody had given before.
type supporter struct {
	Of        string   `cbor:"1,keyasint"`
	Donor     store.ID `cbor:"2,keyasint"`
	Donations int64    `cbor:"3,keyasint"`
}

var supporters = store.NewTable("donation.supporters", func(s *supporter) store.Pair[store.Text, store.ID] {
	return store.PairOf(store.Text(s.Of), s.Donor)
})

// donors is by how many donors there are more once a donation comes, or less once it
// goes back.
func (d *Donation) donors(ctx *fsm.Context, of string, by int64) int64 {
	if !d.Named {
		return by
	}
	s, _ := supporters.Get(ctx, store.PairOf(store.Text(of), d.Donor))
	before := min(s.Donations, 1)
	s.Of, s.Donor, s.Donations = of, d.Donor, s.Donations+by
	supporters.Put(ctx, s)
	return min(s.Donations, 1) - before
}

// count adds a donation to the sums of its campaign, or takes it out for by -1.
func (d *Donation) count(ctx *fsm.Context, c *Campaign, by int64) (err error) {
	change := ledger.Amount(by) * d.whole()
	if c.Raised, err = c.Raised.Plus(change); err != nil {
		return ledger.ErrTooLarge
	}
	sum := Raised{Tenant: c.Tenant, Category: c.Category, Currency: c.Currency}
	before, _ := raised.Get(ctx, sum.key())
	if sum.Amount, err = before.Amount.Plus(change); err != nil {
		return ledger.ErrTooLarge
	}
	raised.Put(ctx, sum)
	c.Donors += d.donors(ctx, string(c.ID), by)
	for _, of := range [...]string{circle(c.Tenant, ""), circle(c.Tenant, c.Category)} {
		count(ctx, donorCount, of, d.donors(ctx, of, by))
	}
	return nil
}
