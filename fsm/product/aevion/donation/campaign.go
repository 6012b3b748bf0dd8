// Package donation is money that people give to campaigns. What was given to one is
// held in an account of its own, its treasury, until it is paid to the organizer or
// goes back. Pools of sponsors add to what others give.
package donation

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/store"
)

// Status is the state of a campaign. Closed and Rejected are final.
type Status string

// The states of a campaign.
const (
	Pending  Status = "pending"
	Active   Status = "active"
	Closed   Status = "closed"
	Rejected Status = "rejected"
)

// Campaign is what an organizer collects money for.
type Campaign struct {
	ID        store.ID      `cbor:"1,keyasint"`
	Tenant    string        `cbor:"2,keyasint"`
	Organizer store.ID      `cbor:"3,keyasint"`
	Status    Status        `cbor:"4,keyasint"`
	Category  string        `cbor:"5,keyasint"`
	Texts     Texts         `cbor:"6,keyasint"`
	Currency  string        `cbor:"7,keyasint"`
	Target    ledger.Amount `cbor:"8,keyasint"`
	Raised    ledger.Amount `cbor:"9,keyasint,omitempty"`  // matches included, less what went back
	PaidOut   ledger.Amount `cbor:"10,keyasint,omitempty"` // of that, to the organizer
	Donations int64         `cbor:"11,keyasint,omitempty"` // those that went back, too
	Donors    int64         `cbor:"12,keyasint,omitempty"` // see supporter
	Pinned    bool          `cbor:"13,keyasint,omitempty"`
	Featured  bool          `cbor:"14,keyasint,omitempty"`
	CreatedAt store.Time    `cbor:"15,keyasint"`
	DecidedAt store.Time    `cbor:"16,keyasint,omitempty"` // approved or rejected
	ClosedAt  store.Time    `cbor:"17,keyasint,omitempty"`
	ReachedAt store.Time    `cbor:"18,keyasint,omitempty"` // its target, for the first time
	// Returned has gone back as parts of donations, and Shared is the sum of those donations. See ReturnRest.
	Returned ledger.Amount `cbor:"19,keyasint,omitempty" since:"5"`
	Shared   ledger.Amount `cbor:"20,keyasint,omitempty" since:"5"`
	// ReturnedThrough is where in To the next ReturnRest goes on.
	ReturnedThrough store.Cursor `cbor:"21,keyasint,omitempty" since:"5"`
}

// Texts are what an organizer says of a campaign, each encrypted under the organizer's
// key.
type Texts struct {
	Title       string `cbor:"1,keyasint"`
	Description string `cbor:"2,keyasint"`
	Country     string `cbor:"3,keyasint,omitempty"`
	Image       string `cbor:"4,keyasint,omitempty"` // address
}

// place orders one list of campaigns: pinned ones first, then the newest.
type place = store.Pair[store.Text, store.Pair[store.Uint64, store.Newest]]

var (
	campaigns = store.NewTable("donation.campaigns", func(c *Campaign) store.ID { return c.ID })
	// byList has an index for each of Campaign.lists.
	byList = [...]*store.Index[store.ID, Campaign, place]{
		listed("tenant", 0), listed("category", 1), listed("organizer", 2), listed("organizer_category", 3),
	}
)

func listed(name string, list int) *store.Index[store.ID, Campaign, place] {
	return store.AddIndex(campaigns, name, func(c *Campaign) (place, bool) {
		rank := store.Uint64(1)
		if c.Pinned {
			rank = 0
		}
		return store.PairOf(store.Text(c.lists()[list]), store.PairOf(rank, store.Newest(c.CreatedAt))), true
	})
}

// lists names the lists that a campaign stands in: of its tenant and of its organizer,
// each with all categories and with its own.
func (c *Campaign) lists() [4]string {
	all, own := c.Tenant+" "+string(c.Status), string(c.Organizer)+" "+string(c.Status)
	return [...]string{all, all + " " + c.Category, own, own + " " + c.Category}
}

// Filter chooses one list of campaigns.
type Filter struct {
	Tenant    string
	Organizer store.ID // only those of one user; may be empty
	Status    Status
	Category  string // may be empty
}

func (f *Filter) list() (list int, name string) {
	like := Campaign{Tenant: f.Tenant, Organizer: f.Organizer, Status: f.Status, Category: f.Category}
	if f.Organizer != "" {
		list += 2
	}
	if f.Category != "" {
		list++
	}
	return list, like.lists()[list]
}

// List visits the campaigns that a filter lets through, pinned ones first, then the
// newest.
func List(r store.Reader, f Filter, after store.Cursor) iter.Seq2[store.Cursor, Campaign] {
	list, name := f.list()
	return byList[list].Scan(r, store.Text(name), after)
}

// Total is how many campaigns a filter lets through.
func Total(r store.Reader, f Filter) int64 {
	_, name := f.list()
	return countOf(r, campaignCount, name)
}

// Public tells that everybody sees a campaign: it was approved.
func (c *Campaign) Public() bool { return c.Status == Active || c.Status == Closed }

// Reviewer tells whether somebody sees the campaigns of others before they are approved.
func Reviewer(r store.Reader, who fsm.Actor) bool {
	return identity.Holds(r, who, identity.QGoodAdmin, identity.Auditor)
}

// Find returns a campaign if an actor may see it.
func Find(r store.Reader, who fsm.Actor, id store.ID) (Campaign, bool) {
	c, ok := campaigns.Get(r, id)
	if !ok || c.Tenant != who.Tenant || !c.Public() && string(c.Organizer) != who.ID && !Reviewer(r, who) {
		return Campaign{}, false
	}
	return c, true
}

// treasury is the account that holds the money of a campaign.
func (c *Campaign) treasury() store.ID {
	return ledger.Clearing(c.Tenant, ledger.Treasury, c.Currency, string(c.ID))
}

// Left is what a campaign has in its treasury.
func (c *Campaign) Left() ledger.Amount { return c.Raised - c.PaidOut - c.Returned }

// takes refuses an amount that its caller has named in another currency.
func (c *Campaign) takes(currency string) error {
	if currency == "" || currency == c.Currency {
		return nil
	}
	return ledger.ErrCurrency.With(fsm.Text("currency", currency), fsm.Text("campaignCurrency", c.Currency))
}

// holds refuses to take more out of a treasury than there is.
func (c *Campaign) holds(amount ledger.Amount) error {
	if amount <= c.Left() {
		return nil
	}
	return ErrTreasury.With(fsm.Number("required", int64(amount)), fsm.Number("balance", int64(c.Left())), fsm.Text("currency", c.Currency))
}

// Rejections of campaigns and donations.
var (
	ErrNoCampaign     = fsm.Reject(fsm.NotFound, "campaign_not_found")
	ErrNoPending      = fsm.Reject(fsm.NotFound, "pending_campaign_not_found")
	ErrNotActive      = fsm.Reject(fsm.Conflict, "campaign_not_active")
	ErrWalletRequired = fsm.Reject(fsm.Invalid, "wallet_required")
	ErrTreasury       = fsm.Reject(fsm.Conflict, "treasury_insufficient")
	ErrNoDonation     = fsm.Reject(fsm.NotFound, "donation_not_found")
	ErrRefunded       = fsm.Reject(fsm.Conflict, "donation_already_refunded")
	ErrNoActivePool   = fsm.Reject(fsm.NotFound, "active_pool_not_found")
	ErrNoPausedPool   = fsm.Reject(fsm.NotFound, "paused_pool_not_found_or_empty")
)

// Show leaves out what was raised, so further donations make no request stale.
func (k *Campaign) Show() fsm.Object {
	return fsm.Object{Kind: "campaign", ID: string(k.ID), Fields: []fsm.Field{
		{Name: "title", Value: k.Texts.Title, Format: fsm.AsEncrypted},
		{Name: "paid out", Value: money.Text(k.PaidOut, k.Currency)},
	}}
}
