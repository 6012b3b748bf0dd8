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

// ask submits as somebody and returns only what went wrong.
func ask[In, Out any](c *charity, who fsm.Actor, command fsm.Command[In, Out], in In) error {
	c.As(who)
	return bank.Submit(c.Bank, command, in)
}

func (c *charity) freeze(id store.ID) {
	c.as(c.admin, func() { fsmtest.Must(c.Machine, wallet.FreezeWallet, wallet.Freeze{ID: id, Reason: "sealed"}) })
}

// concerned makes the organizer an administrator where nobody decides for himself.
func (c *charity) concerned() fsm.Actor {
	c.Set("AEVION_FOUR_EYES", "1")
	c.Set("QGOOD_ADMIN_EMAILS", "olga@example.org")
	return c.organizer
}

func TestEveryRejectionIsReached(t *testing.T) {
	var cases []bank.Refusal
	// on asks in a charity with a campaign that has raised 500.
	on := func(command, code string, work func(c *charity, campaign, donation store.ID) error) {
		cases = append(cases, bank.On("donation."+command+"/1", code, func(b *bank.Bank) error {
			c := open(b)
			id := c.collects(1000)
			return work(c, id, c.gives(id, 500).ID)
		}))
	}
	nobody := fsm.Actor{Tenant: identity.AEVION}

	start := donation.Start{Currency: "KZT", Target: 100}
	on("start_campaign", "auth_required", func(c *charity, _, _ store.ID) error { return ask(c, nobody, donation.StartCampaign, start) })
	on("start_campaign", "unsupported_currency", func(c *charity, _, _ store.ID) error {
		return ask(c, c.organizer, donation.StartCampaign, donation.Start{Currency: "XXX"})
	})

	decide := map[string]func(c *charity, who fsm.Actor, id store.ID) error{
		"approve_campaign": func(c *charity, who fsm.Actor, id store.ID) error {
			return ask(c, who, donation.ApproveCampaign, donation.Approval{ID: id, Booking: booking})
		},
		"reject_campaign": func(c *charity, who fsm.Actor, id store.ID) error {
			return ask(c, who, donation.RejectCampaign, donation.Refusal{ID: id})
		},
	}
	for name, decide := range decide {
		on(name, "forbidden", func(c *charity, _, _ store.ID) error { return decide(c, c.organizer, c.starts(100)) })
		on(name, "second_person_required", func(c *charity, _, _ store.ID) error { return decide(c, c.concerned(), c.starts(100)) })
		on(name, "pending_campaign_not_found", func(c *charity, id, _ store.ID) error { return decide(c, c.admin, id) })
	}

	end := func(c *charity, who fsm.Actor, id store.ID) error {
		return ask(c, who, donation.CloseCampaign, donation.Subject{ID: id})
	}
	on("close_campaign", "campaign_not_found", func(c *charity, _, _ store.ID) error { return end(c, c.donor, c.starts(100)) })
	on("close_campaign", "forbidden", func(c *charity, id, _ store.ID) error { return end(c, c.donor, id) })
	on("close_campaign", "campaign_not_active", func(c *charity, _, _ store.ID) error { return end(c, c.organizer, c.starts(100)) })
	on("close_campaign", "second_factor_required", func(c *charity, id, _ store.ID) error {
		c.Set("AEVION_ADMIN_REQUIRE_MFA", "1")
		return end(c, c.admin, id)
	})

	give := func(c *charity, who fsm.Actor, gift donation.Gift) error { return ask(c, who, donation.Donate, gift) }
	on("donate", "auth_required", func(c *charity, id, _ store.ID) error { return give(c, nobody, c.gift(id, 1)) })
	on("donate", "campaign_not_found", func(c *charity, _, _ store.ID) error { return give(c, c.donor, c.gift(c.starts(100), 1)) })
	on("donate", "campaign_not_active", func(c *charity, _, _ store.ID) error {
		return give(c, c.organizer, donation.Gift{Campaign: c.starts(100), Wallet: c.purse, Amount: 1})
	})
	on("donate", "wallet_required", func(c *charity, id, _ store.ID) error {
		return give(c, c.admin, donation.Gift{Campaign: id, Amount: 1})
	})
	on("donate", "wallet_not_found", func(c *charity, id, _ store.ID) error { return give(c, c.organizer, c.gift(id, 1)) })
	on("donate", "wallet_inactive", func(c *charity, id, _ store.ID) error {
		c.freeze(c.wallet)
		return give(c, c.donor, c.gift(id, 1))
	})
	on("donate", "insufficient_balance", func(c *charity, id, _ store.ID) error { return give(c, c.donor, c.gift(id, 1_000_000)) })
	on("donate", "transfer_amount_exceeds_max", func(c *charity, id, _ store.ID) error {
		c.Set("QPAYNET_MAX_TRANSFER", "5")
		return give(c, c.donor, c.gift(id, 501))
	})
	on("donate", "kyc_required", func(c *charity, id, _ store.ID) error {
		c.Set("QPAYNET_KYC_THRESHOLD", "10")
		return give(c, c.donor, c.gift(id, 501)) // 5 KZT were given before
	})
	on("donate", "payment_ref_conflict", func(c *charity, id, _ store.ID) error {
		gift := c.gift(id, 1)
		gift.Reference = "mine"
		fsmtest.Must(c.Machine, donation.Donate, gift)
		gift.Campaign = c.collects(100)
		return give(c, c.donor, gift)
	})
	on("donate", "payment_ref_conflict", func(c *charity, id, _ store.ID) error {
		gift := c.gift(id, 1)
		gift.Reference = "erased"
		c.Erase(fsmtest.Must(c.Machine, donation.Donate, gift).Donation.Entry)
		return give(c, c.donor, gift)
	})
	on("refund", donation.ErrNoDonation.Code, func(c *charity, id, _ store.ID) error {
		given := fsmtest.Must(c.Machine, donation.Donate, c.gift(id, 1)).Donation
		c.Erase(given.Entry)
		c.As(c.Admin())
		return bank.Submit(c.Bank, donation.RefundDonation, donation.Return{ID: given.ID})
	})
	on("donate", "currency_mismatch", func(c *charity, id, _ store.ID) error {
		c.wallet = c.Open("USD", "", 10)
		return give(c, c.donor, c.gift(id, 1))
	})

	pay := func(c *charity, who fsm.Actor, d donation.Disbursement) error {
		return ask(c, who, donation.DisburseCampaign, d)
	}
	on("disburse", "forbidden", func(c *charity, id, _ store.ID) error {
		return pay(c, c.organizer, donation.Disbursement{ID: id, Amount: 1})
	})
	on("disburse", "second_person_required", func(c *charity, id, _ store.ID) error {
		return pay(c, c.concerned(), donation.Disbursement{ID: id, Amount: 1})
	})
	on("disburse", "campaign_not_found", func(c *charity, _, _ store.ID) error {
		return pay(c, c.admin, donation.Disbursement{ID: "cmp_0", Amount: 1})
	})
	on("disburse", "treasury_insufficient", func(c *charity, id, _ store.ID) error {
		return pay(c, c.admin, donation.Disbursement{ID: id, Amount: 501})
	})
	on("disburse", "currency_mismatch", func(c *charity, id, _ store.ID) error {
		return pay(c, c.admin, donation.Disbursement{ID: id, Amount: 1, Currency: "USD"})
	})
	on("disburse", "wallet_inactive", func(c *charity, id, _ store.ID) error {
		c.freeze(c.purse)
		return pay(c, c.admin, donation.Disbursement{ID: id, Amount: 1})
	})
	on("disburse", "recipient_has_no_wallet", func(c *charity, id, _ store.ID) error {
		c.as(c.organizer, func() { fsmtest.Must(c.Machine, wallet.CloseWallet, wallet.Close{ID: c.purse}) })
		return pay(c, c.admin, donation.Disbursement{ID: id, Amount: 1})
	})

	back := func(c *charity, who fsm.Actor, id store.ID) error {
		return ask(c, who, donation.RefundDonation, donation.Return{ID: id})
	}
	on("refund", "forbidden", func(c *charity, _, d store.ID) error { return back(c, c.organizer, d) })
	on("refund", "second_person_required", func(c *charity, _, d store.ID) error { return back(c, c.concerned(), d) })
	on("refund", "donation_not_found", func(c *charity, _, _ store.ID) error { return back(c, c.admin, "don_0") })
	on("refund", "donation_already_refunded", func(c *charity, _, d store.ID) error {
		_ = back(c, c.admin, d)
		return back(c, c.admin, d)
	})
	on("refund", "treasury_insufficient", func(c *charity, id, d store.ID) error {
		_ = pay(c, c.admin, donation.Disbursement{ID: id, Amount: 1})
		return back(c, c.admin, d)
	})
	on("refund", "wallet_inactive", func(c *charity, _, d store.ID) error {
		c.freeze(c.wallet)
		return back(c, c.admin, d)
	})
	cases[len(cases)-1].Version = 1

	fund := func(c *charity, total ledger.Amount, balance ledger.Amount) error {
		c.As(c.admin)
		return bank.Submit(c.Bank, donation.OpenPool, donation.Funding{Wallet: c.Open("KZT", "", balance), Total: total})
	}
	on("open_pool", "forbidden", func(c *charity, _, _ store.ID) error {
		return ask(c, c.donor, donation.OpenPool, donation.Funding{Wallet: c.wallet, Total: 1})
	})
	on("open_pool", "wallet_not_found", func(c *charity, _, _ store.ID) error {
		return ask(c, c.admin, donation.OpenPool, donation.Funding{Wallet: c.wallet, Total: 1})
	})
	on("open_pool", "insufficient_balance", func(c *charity, _, _ store.ID) error { return fund(c, 2, 1) })
	on("open_pool", "transfer_amount_exceeds_max", func(c *charity, _, _ store.ID) error {
		c.Set("QPAYNET_MAX_TRANSFER", "0")
		return fund(c, 1, 1)
	})
	on("open_pool", "kyc_required", func(c *charity, _, _ store.ID) error {
		c.Set("QPAYNET_KYC_THRESHOLD", "0")
		return fund(c, 1, 1)
	})
	on("open_pool", "wallet_inactive", func(c *charity, _, _ store.ID) error {
		c.As(c.admin)
		own := c.Open("KZT", "", 1)
		c.freeze(own)
		return ask(c, c.admin, donation.OpenPool, donation.Funding{Wallet: own, Total: 1})
	})
	on("pause_pool", "forbidden", func(c *charity, _, _ store.ID) error { return ask(c, c.donor, donation.PausePool, donation.Subject{}) })
	on("pause_pool", "active_pool_not_found", func(c *charity, _, _ store.ID) error { return ask(c, c.admin, donation.PausePool, donation.Subject{}) })
	on("resume_pool", "forbidden", func(c *charity, _, _ store.ID) error { return ask(c, c.donor, donation.ResumePool, donation.Subject{}) })
	on("resume_pool", "paused_pool_not_found_or_empty", func(c *charity, _, _ store.ID) error {
		return ask(c, c.admin, donation.ResumePool, donation.Subject{ID: c.pool(10, 10)})
	})
	bank.CheckRefusals(t, "donation.", cases)
}
