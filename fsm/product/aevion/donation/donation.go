package donation

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/store"
)

// Donation is what a user has given to a campaign.
type Donation struct {
	ID          store.ID      `cbor:"1,keyasint"`
	Tenant      string        `cbor:"2,keyasint"`
	Campaign    store.ID      `cbor:"3,keyasint"`
	Donor       store.ID      `cbor:"4,keyasint"`
	Named       bool          `cbor:"5,keyasint,omitempty"` // everybody may know who has given it
	Message     string        `cbor:"6,keyasint,omitempty"` // encrypted under the donor's key
	Currency    string        `cbor:"7,keyasint"`
	Amount      ledger.Amount `cbor:"8,keyasint"`
	Match       ledger.Amount `cbor:"9,keyasint,omitempty"` // that a pool has added
	Pool        store.ID      `cbor:"10,keyasint,omitempty"`
	Total       ledger.Amount `cbor:"11,keyasint"` // raised by the campaign with it
	Transaction string        `cbor:"12,keyasint"` // as the donor knows it
	Entry       string        `cbor:"13,keyasint"`
	CreatedAt   store.Time    `cbor:"14,keyasint"`
	RefundedAt  store.Time    `cbor:"15,keyasint,omitempty"`
	// IsShared says that it has had its part of a campaign's rest: Returned went to the donor, and MatchReturned to the pool.
	IsShared      bool          `cbor:"16,keyasint,omitempty" since:"5"`
	Returned      ledger.Amount `cbor:"17,keyasint,omitempty" since:"5"`
	MatchReturned ledger.Amount `cbor:"18,keyasint,omitempty" since:"5"`
}

var (
	donations  = store.NewTable("donation.donations", func(d *Donation) store.ID { return d.ID })
	byCampaign = store.AddIndex(donations, "campaign", func(d *Donation) (store.Pair[store.ID, store.Newest], bool) {
		return store.PairOf(d.Campaign, store.Newest(d.CreatedAt)), true
	})
)

// To visits the donations to a campaign, newest first.
func To(r store.Reader, campaign store.ID, after store.Cursor) iter.Seq2[store.Cursor, Donation] {
	return byCampaign.Scan(r, campaign, after)
}

// Receipt returns a donation with its campaign to those who may have a receipt: the
// donor, the organizer and administrators.
func Receipt(r store.Reader, who fsm.Actor, id store.ID) (Donation, Campaign, bool) {
	d, _ := donations.Get(r, id)
	c, _ := campaigns.Get(r, d.Campaign)
	if d.ID == "" || d.Tenant != who.Tenant || string(d.Donor) != who.ID && string(c.Organizer) != who.ID && !Reviewer(r, who) {
		return Donation{}, Campaign{}, false
	}
	return d, c, true
}

// Members of chain entries and facts of events.
const (
	campaignID = "campaignId"
	donationID = "donationId"
)

func (d *Donation) members() []ledger.Member {
	return []ledger.Member{ledger.Text(campaignID, string(d.Campaign)), ledger.Text(donationID, string(d.ID))}
}

// whole is the donation with what a pool has added.
func (d *Donation) whole() ledger.Amount { return d.Amount + d.Match }

// Show is what a second person sees of it.
func (d *Donation) Show() fsm.Object {
	return fsm.Object{Kind: "donation", ID: string(d.ID), Amount: int64(d.Amount), Currency: d.Currency, Fields: []fsm.Field{
		{Name: "amount", Value: money.Text(d.Amount, d.Currency)},
		fsm.Flag("refunded", d.RefundedAt != 0),
	}}
}
