package unclaimed_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/payment/unclaimed"
	"coffer/fsm/product/aevion/donation"
	"coffer/store"
)

func (o *office) campaign() (organizer fsm.Actor, id store.ID) {
	organizer = o.Register("organizer@example.org")
	o.Open("KZT", "", 0)
	id = fsmtest.Must(o.Machine, donation.StartCampaign, donation.Start{Category: "health", Currency: "KZT", Target: 300}).ID
	bank.By(o.Bank, o.first, donation.ApproveCampaign, donation.Approval{ID: id})
	return organizer, id
}

// donor gives all of a new wallet to a campaign.
func (o *office) donor(name string, campaign store.ID, amount ledger.Amount) (donor fsm.Actor, purse store.ID) {
	donor = o.Register(name + "@example.org")
	purse = o.Open("KZT", "", amount)
	fsmtest.Must(o.Machine, donation.Donate, donation.Gift{Campaign: campaign, Amount: amount})
	return donor, purse
}

func restOf(campaign store.ID) unclaimed.Return {
	return unclaimed.Return{Account: ledger.Clearing(identity.AEVION, ledger.Treasury, "KZT", string(campaign))}
}

func TestTheRestOfACampaignGoesBackInProportionAndAPoolsToItsSponsor(t *testing.T) {
	o := newOffice(t, identity.AEVION)
	organizer, campaign := o.campaign()
	o.As(o.hire("sponsor"))
	sponsors := o.Open("KZT", "", 500)
	pool := fsmtest.Must(o.Machine, donation.OpenPool, donation.Funding{Wallet: sponsors, Total: 500, Ratio: 500_000, Most: 500})
	_, matched := o.donor("dana", campaign, 1000)
	_, plain := o.donor("erik", campaign, 3500)
	bank.By(o.Bank, o.first, donation.DisburseCampaign, donation.Disbursement{ID: campaign, Amount: 2000})
	bank.By(o.Bank, organizer, identity.DeleteAccount, identity.Delete{Version: 1})
	o.goLive()
	mount := o.ArchiveAway()
	o.agree(restOf(campaign).Act())
	o.Equal([]ledger.Amount{o.Balance(matched), o.Balance(plain), o.Balance(restOf(campaign).Account)}, []ledger.Amount{600, 2100, 0})

	mount()
	bank.By(o.Bank, o.first, donation.PausePool, donation.Subject{ID: pool.ID})
	o.agree(unclaimed.Return{Account: ledger.Clearing(identity.AEVION, ledger.Matching, "KZT", string(pool.ID))}.Act())
	o.Equal(o.Balance(sponsors), ledger.Amount(300))
	o.Equal(o.only().Amount, ledger.Amount(2000)) // It is in the organizer's wallet.
}

func TestALargeCampaignGoesBackInSeveralRequestsToTheLastUnit(t *testing.T) {
	const count = donation.MaxReturned + 7
	o := newOffice(t, identity.AEVION)
	organizer, campaign := o.campaign()
	o.Register("dana@example.org")
	purse := o.Open("KZT", "", 7*count)
	var gifts []fsm.Request
	for range count {
		gifts = append(gifts, fsmtest.Request(o.Machine, donation.Donate, donation.Gift{Campaign: campaign, Amount: 7}))
	}
	o.Apply(gifts...)
	bank.By(o.Bank, o.first, donation.DisburseCampaign, donation.Disbursement{ID: campaign, Amount: 1000})
	o.Suspend(organizer, true)
	o.goLive()
	o.agree(restOf(campaign).Act())
	var newest []donation.Donation
	o.Read(func(v *store.View) { newest, _ = store.Collect(donation.To(v, campaign, nil), 1) })
	_ = fsmtest.Rejects(o.Machine, donation.RefundDonation, donation.Return{ID: newest[0].ID}, donation.ErrRefunded)
	o.agree(restOf(campaign).Act())
	o.Equal([]ledger.Amount{newest[0].Returned, o.Balance(purse)}, []ledger.Amount{5, 7*count - 1000})
}

func TestACampaignStaysWhileItsOrganizerIsActiveOrStopped(t *testing.T) {
	o := newOffice(t, identity.AEVION)
	organizer, campaign := o.campaign()
	o.donor("dana", campaign, 900)
	o.refuses(restOf(campaign).Act(), payment.ErrNotUnclaimed)
	o.Suspend(organizer, true)
	o.Stop(bank.CustomerRef(organizer))
	o.refuses(restOf(campaign).Act(), payment.ErrUnclaimedHeld)
}
