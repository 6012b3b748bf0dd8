package donation_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/product/aevion/donation"
	"coffer/fsm/wallet"
	"coffer/fsm/wallet/limits"
	"coffer/store"
)

func TestMoneyGoesToACampaignAndFromThereToItsOrganizer(t *testing.T) {
	c := newCharity(t)
	id := c.collects(5000)
	c.Equal(c.Score(c.organizer.ID), int64(4))
	d := c.gives(id, 3000)
	c.Equal([]ledger.Amount{c.Balance(c.wallet), c.campaign(id).Left(), d.Total}, []ledger.Amount{997_000, 3000, 3000})
	c.Equal(c.Score(c.donor.ID), int64(4))
	c.as(c.admin, func() {
		done := fsmtest.Must(c.Machine, donation.DisburseCampaign, donation.Disbursement{ID: id, Amount: 2000, Booking: booking})
		c.Equal(done.Left, ledger.Amount(1000))
		c.Equal(c.Balance(c.purse), ledger.Amount(2000))
		refusal := fsmtest.Rejects(c.Machine, donation.DisburseCampaign, donation.Disbursement{ID: id, Amount: 1001}, donation.ErrTreasury)
		c.Equal(refusal.Details[:2], []fsm.Detail{fsm.Number("required", 1001), fsm.Number("balance", 1000)})
	})
}

// A treasury is an account like others, but nobody names it as a wallet.
func TestNobodyReachesATreasuryAsAWallet(t *testing.T) {
	c := newCharity(t)
	id := c.collects(5000)
	c.gives(id, 3000)
	treasury := ledger.Clearing(identity.AEVION, ledger.Treasury, "KZT", string(id))
	fsmtest.Rejects(c.Machine, wallet.TransferFunds, wallet.Transfer{From: treasury, To: c.wallet, Amount: 1}, wallet.ErrSenderNotFound)
	fsmtest.Rejects(c.Machine, wallet.TransferFunds, wallet.Transfer{From: c.wallet, To: treasury, Amount: 1}, wallet.ErrReceiverNotFound)
	fsmtest.Rejects(c.Machine, donation.Donate, donation.Gift{Campaign: id, Wallet: treasury, Amount: 1}, wallet.ErrNotFound)
}

func TestARefundAfterThePayOutIsRefused(t *testing.T) {
	c := newCharity(t)
	id := c.collects(5000)
	c.pool(10_000, 10_000)
	first, second := c.gives(id, 3000), c.gives(id, 3000)
	c.as(c.admin, func() {
		fsmtest.Must(c.Machine, donation.DisburseCampaign, donation.Disbursement{ID: id, Amount: 5000})
		// The donor's money is there, but not that of the pool as well.
		fsmtest.Rejects(c.Machine, donation.RefundDonation, donation.Return{ID: first.ID}, donation.ErrTreasury)
	})
	c.Equal(c.Balance(c.wallet), ledger.Amount(994_000))
	left, _ := c.poolLeft()
	c.Equal([]ledger.Amount{left, second.Match}, []ledger.Amount{7000, 1500})
}

func TestOfTwoRefundsAtOnceOneHappens(t *testing.T) {
	c := newCharity(t)
	id := c.collects(5000)
	c.pool(2000, 10_000)
	d := c.gives(id, 3000)
	c.gives(id, 3000) // so that the treasury could pay twice
	_, status := c.poolLeft()
	c.Equal(status, donation.PoolExhausted)
	c.As(c.admin)
	back := func() fsm.Request {
		return fsmtest.Request(c.Machine, donation.RefundDonation, donation.Return{ID: d.ID, Booking: booking})
	}
	outcomes := c.Apply(back(), back())
	c.Equal([]bool{outcomes[0].Rejection == nil, donation.ErrRefunded.Is(outcomes[1].Rejection)}, []bool{true, true})
	left, status := c.poolLeft()
	c.Equal([]any{c.Balance(c.wallet), left, status}, []any{ledger.Amount(997_000), ledger.Amount(1500), donation.PoolActive})
	c.Read(func(v *store.View) {
		m, _ := ledger.Find(v, d.Transaction)
		c.Equal(wallet.RefundedOf(v, &m), ledger.Amount(3000))
	})
}

func TestADonationThatWentBackCountsForNoMonth(t *testing.T) {
	c := newCharity(t)
	d := c.gives(c.collects(5000), 3000)
	c.as(c.admin, func() { fsmtest.Must(c.Machine, donation.RefundDonation, donation.Return{ID: d.ID, Booking: booking}) })
	c.Read(func(v *store.View) {
		month, _ := limits.MonthOf(d.CreatedAt)
		c.Equal(limits.VolumeOf(v, d.Donor, month).Outgoing, int64(0))
	})
}

func TestADonationWhileTheCampaignCloses(t *testing.T) {
	c := newCharity(t)
	id := c.collects(5000)
	gift := c.gift(id, 100)
	gift.Reference = "mine"
	give := func(g donation.Gift) fsm.Request { return fsmtest.Request(c.Machine, donation.Donate, g) }
	var end fsm.Request
	c.as(c.organizer, func() { end = fsmtest.Request(c.Machine, donation.CloseCampaign, donation.Subject{ID: id}) })
	outcomes := c.Apply(give(gift), end, give(c.gift(id, 100)), give(gift))
	c.Equal(donation.ErrNotActive.Is(outcomes[2].Rejection), true)
	c.Equal([]bool{outcomes[0].Rejection == nil, outcomes[1].Rejection == nil, outcomes[3].Rejection == nil}, []bool{true, true, true})
	c.Equal([]any{c.campaign(id).Raised, c.campaign(id).Donations}, []any{ledger.Amount(100), int64(1)}) // the last one was the first again
}

func TestTheLastMoneyOfAPoolIsAddedOnce(t *testing.T) {
	c := newCharity(t)
	id := c.collects(5000)
	c.pool(1100, 300)
	requests := make([]fsm.Request, 64)
	for i := range requests {
		requests[i] = fsmtest.Request(c.Machine, donation.Donate, c.gift(id, 500))
	}
	for _, outcome := range c.Apply(requests...) {
		c.Equal(outcome.Rejection, (*fsm.Rejection)(nil))
	}
	left, status := c.poolLeft()
	c.Equal([]any{left, status, c.campaign(id).Raised}, []any{ledger.Amount(0), donation.PoolExhausted, ledger.Amount(64*500 + 1100)})
}

// Otherwise organizers would give and be paid out, again and again, until the pool is
// empty.
func TestWhatOrganizersGiveToThemselvesEarnsNothing(t *testing.T) {
	c := newCharity(t)
	id := c.collects(5000)
	c.pool(10_000, 10_000)
	c.As(c.organizer)
	fsmtest.Must(c.Machine, wallet.DepositFunds, wallet.Payment{Wallet: c.purse, Amount: 3000})
	before := c.Score(c.organizer.ID)
	d := fsmtest.Must(c.Machine, donation.Donate, donation.Gift{Campaign: id, Amount: 3000, Booking: booking}).Donation
	left, _ := c.poolLeft()
	c.Equal([]ledger.Amount{d.Match, left, d.Total}, []ledger.Amount{0, 10_000, 3000})
	c.Equal(c.Score(c.organizer.ID), before)
}

func TestNobodyGivesToWhoIsSuspended(t *testing.T) {
	c := newCharity(t)
	id := c.collects(5000)
	olga, operator := identity.Subject{Tenant: identity.AEVION, User: store.ID(c.organizer.ID)}, fsm.Actor{Kind: fsm.Operator, ID: "root"}
	c.as(operator, func() { fsmtest.Must(c.Machine, identity.SuspendUser, olga) })
	refusal := fsmtest.Rejects(c.Machine, donation.Donate, c.gift(id, 100), donation.ErrNotActive)
	c.Equal(len(refusal.Details), 0)
	c.as(operator, func() { fsmtest.Must(c.Machine, identity.ResumeUser, olga) })
	c.gives(id, 100)
}

// A count of donors that stays the same would tell that an anonymous donor had given
// before.
func TestCountsOfDonorsTellNothingOfAnonymousOnes(t *testing.T) {
	c := newCharity(t)
	id := c.collects(5000)
	gift := c.gift(id, 100)
	donors := func(named bool) int64 {
		gift.Named = named
		fsmtest.Must(c.Machine, donation.Donate, gift)
		return c.campaign(id).Donors
	}
	c.Equal([]int64{donors(true), donors(true), donors(false), donors(false), donors(true)}, []int64{1, 1, 2, 3, 3})
}

func TestTheTargetIsReachedOnce(t *testing.T) {
	c := newCharity(t)
	id := c.collects(1000)
	first := c.gives(id, 1000)
	c.as(c.admin, func() { fsmtest.Must(c.Machine, donation.RefundDonation, donation.Return{ID: first.ID}) })
	c.gives(id, 1000)
	var reached []bool
	c.Read(func(v *store.View) {
		for i := range outbox.Length(v) {
			if e := outbox.At(v, i); e.Kind == donation.GivenEvent {
				then, _, now := donation.OfEvent(v, &e)
				c.Equal([]any{then.Raised, then.Donors}, []any{ledger.Amount(1000), int64(1)})
				reached = append(reached, now)
			}
		}
	})
	c.Equal(reached, []bool{true, false})
}

func TestCampaignsOfWhoLeavesEnd(t *testing.T) {
	c := newCharity(t)
	waiting, running := c.starts(5000), c.collects(5000)
	d := c.gives(running, 100)
	c.as(c.organizer, func() { fsmtest.Must(c.Machine, identity.DeleteAccount, identity.Delete{Version: 1}) })
	c.Equal([]donation.Status{c.campaign(waiting).Status, c.campaign(running).Status}, []donation.Status{donation.Rejected, donation.Closed})
	c.as(c.admin, func() {
		fsmtest.Rejects(c.Machine, donation.DisburseCampaign, donation.Disbursement{ID: running, Amount: 100}, wallet.ErrRecipientNoWallet)
		fsmtest.Must(c.Machine, donation.RefundDonation, donation.Return{ID: d.ID})
	})
	c.Equal(c.Balance(c.wallet), ledger.Amount(1_000_000))
}

func TestPinnedCampaignsComeFirst(t *testing.T) {
	c := newCharity(t)
	pinned := c.starts(5000)
	c.as(c.admin, func() { fsmtest.Must(c.Machine, donation.ApproveCampaign, donation.Approval{ID: pinned, Pinned: true}) })
	old, young := c.collects(5000), c.collects(5000)
	c.starts(5000)
	c.Read(func(v *store.View) {
		for _, f := range []donation.Filter{{}, {Category: "health"}, {Organizer: store.ID(c.organizer.ID)}, {Category: "health", Organizer: store.ID(c.organizer.ID)}} {
			f.Tenant, f.Status = identity.AEVION, donation.Active
			var ids []store.ID
			for _, one := range donation.List(v, f, nil) {
				ids = append(ids, one.ID)
			}
			c.Equal(ids, []store.ID{pinned, young, old})
			c.Equal(donation.Total(v, f), int64(3))
		}
	})
}
