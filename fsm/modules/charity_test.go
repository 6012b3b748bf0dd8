package modules_test

import (
	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment/unclaimed"
	"coffer/fsm/product/aevion/donation"
	"coffer/fsm/wallet"
)

// charity lets ann collect money, which the administrator gives, takes back and pays out.
func charity(b *bank.Bank, ann, admin fsm.Actor) {
	booking := wallet.Booking{Module: "charity", Score: "donor", Weight: 4}
	b.As(ann)
	start := donation.Start{Texts: donation.Texts{Title: "sealed", Description: "sealed", Country: "sealed", Image: "sealed"}, Category: "health", Currency: "KZT", Target: 300}
	first, second := fsmtest.Must(b.Machine, donation.StartCampaign, start).ID, fsmtest.Must(b.Machine, donation.StartCampaign, start).ID
	b.As(admin)
	fsmtest.Must(b.Machine, donation.RejectCampaign, donation.Refusal{ID: second, Reason: "sealed"})
	fsmtest.Must(b.Machine, donation.ApproveCampaign, donation.Approval{ID: first, Pinned: true, Featured: true, Booking: booking})
	from := b.Open("KZT", "charity", 5000)
	pool := donation.Subject{ID: fsmtest.Must(b.Machine, donation.OpenPool, donation.Funding{Label: "sealed", Wallet: from, Total: 200, Ratio: 500_000, Most: 150}).ID}
	fsmtest.Must(b.Machine, donation.PausePool, pool)
	fsmtest.Must(b.Machine, donation.ResumePool, pool)
	gift := donation.Gift{Campaign: first, Wallet: from, Amount: 200, Named: true, Message: "sealed", Booking: booking}
	fsmtest.Must(b.Machine, donation.Donate, gift)
	back := fsmtest.Must(b.Machine, donation.Donate, gift).Donation.ID
	fsmtest.Must(b.Machine, donation.RefundDonation, donation.Return{ID: back, Reason: "sealed", Booking: booking})
	fsmtest.Must(b.Machine, donation.DisburseCampaign, donation.Disbursement{ID: first, Amount: 50, Memo: "sealed", Booking: booking})
	fsmtest.Must(b.Machine, donation.CloseCampaign, donation.Subject{ID: first})
	fsmtest.Must(b.Machine, donation.PausePool, pool)
	fsmtest.Must(b.Machine, unclaimed.GiveBack, unclaimed.Return{Account: ledger.Clearing(identity.AEVION, ledger.Matching, "KZT", string(pool.ID)), Note: "sealed"})
}
