package donation

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/store"
)

// The events of campaigns. Money that goes back is an event of wallets.
const (
	ApprovedEvent  = "campaign.approved"
	GivenEvent     = "donation.received"
	DisbursedEvent = "campaign.disbursed"
	PooledEvent    = "matching_pool.opened"
)

// Facts of a donation that change with the next one.
const (
	raisedFact  = "raised"
	donorsFact  = "donors"
	reachedFact = "reached" // the target, for the first time
)

// facts are what an event says of a donation and its campaign as they are now.
func (d *Donation) facts(c *Campaign, reached bool) []fsm.Detail {
	facts := []fsm.Detail{
		fsm.Text(campaignID, string(c.ID)), fsm.Text(donationID, string(d.ID)),
		fsm.Number(raisedFact, int64(c.Raised)), fsm.Number(donorsFact, c.Donors),
	}
	if reached {
		facts = append(facts, fsm.Number(reachedFact, 1))
	}
	return facts
}

// OfEvent returns the campaign of an event as it was then, and the donation if there is
// one. The target is reached by one donation only.
func OfEvent(r store.Reader, e *outbox.Event) (c Campaign, d Donation, reached bool) {
	c, _ = campaigns.Get(r, store.ID(e.Text(campaignID)))
	d, _ = donations.Get(r, store.ID(e.Text(donationID)))
	raised, _ := e.Number(raisedFact)
	c.Donors, _ = e.Number(donorsFact)
	c.Status, c.ClosedAt, c.Raised, d.RefundedAt = Active, 0, ledger.Amount(raised), 0
	_, reached = e.Number(reachedFact)
	return c, d, reached
}
