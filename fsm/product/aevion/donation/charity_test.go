package donation_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/product/aevion/donation"
	"coffer/fsm/wallet"
	"coffer/store"
)

// booking is how the charity books movements.
var booking = wallet.Booking{Module: "charity", Score: "donor", Weight: 4}

// charity is a bank with an administrator, an organizer who has a wallet, and a donor.
type charity struct {
	*bank.Bank
	admin, organizer, donor fsm.Actor
	purse, wallet           store.ID // of the organizer, and of the donor
}

func open(b *bank.Bank) *charity {
	c := &charity{Bank: b, admin: b.Admin()}
	c.organizer = b.Register("olga@example.org")
	c.purse = b.Open("KZT", "", 0)
	c.donor = b.Register("ann@example.org")
	c.wallet = b.Open("KZT", "", 1_000_000)
	return c
}

// as does something as somebody else.
func (c *charity) as(who fsm.Actor, work func()) {
	before := c.Actor
	c.As(who)
	work()
	c.As(before)
}

// starts makes a campaign that waits for its approval.
func (c *charity) starts(target ledger.Amount) (id store.ID) {
	c.Helper()
	c.as(c.organizer, func() {
		id = fsmtest.Must(c.Machine, donation.StartCampaign, donation.Start{Category: "health", Currency: "KZT", Target: target}).ID
	})
	return id
}

// collects makes a campaign that takes donations.
func (c *charity) collects(target ledger.Amount) store.ID {
	c.Helper()
	id := c.starts(target)
	c.as(c.admin, func() { fsmtest.Must(c.Machine, donation.ApproveCampaign, donation.Approval{ID: id, Booking: booking}) })
	return id
}

// pool opens one that adds half to donations, of the administrator's money.
func (c *charity) pool(total, most ledger.Amount) (id store.ID) {
	c.Helper()
	c.as(c.admin, func() {
		from := c.Open("KZT", "for a pool", total)
		id = fsmtest.Must(c.Machine, donation.OpenPool, donation.Funding{Wallet: from, Total: total, Ratio: ledger.Million / 2, Most: most}).ID
	})
	return id
}

func (c *charity) gives(to store.ID, amount ledger.Amount) donation.Donation {
	c.Helper()
	return fsmtest.Must(c.Machine, donation.Donate, c.gift(to, amount)).Donation
}

func (c *charity) gift(to store.ID, amount ledger.Amount) donation.Gift {
	return donation.Gift{Campaign: to, Wallet: c.wallet, Amount: amount, Booking: booking}
}

func (c *charity) campaign(id store.ID) *donation.Campaign {
	var found donation.Campaign
	c.Read(func(v *store.View) { found, _ = donation.Find(v, c.admin, id) })
	return &found
}

// poolLeft is what the only pool has left.
func (c *charity) poolLeft() (left ledger.Amount, status donation.PoolStatus) {
	c.Read(func(v *store.View) {
		for _, p := range donation.Pools(v, identity.AEVION, nil) {
			left, status = p.Left, p.Status
		}
	})
	return left, status
}

func newCharity(t *testing.T) *charity { return open(bank.New(t, fsmtest.Options{})) }
