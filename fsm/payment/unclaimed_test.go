package payment_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/store"
)

// comesBackLate pays all of the wallet out, closes it, and lets the bank return the payout.
func (c *counter) comesBackLate() payment.Claim {
	c.Helper()
	id := c.submitted(9990)
	bank.By(c.Bank, operator, payment.ImportOutcomes, outcomes(payment.Outcome{Payout: id, External: "out"}))
	bank.By(c.Bank, c.ann, wallet.CloseWallet, wallet.Close{ID: c.wallet})
	bank.By(c.Bank, operator, payment.ImportOutcomes, outcomes(payment.Outcome{Payout: id, Returned: true, External: "back"}))
	c.Equal(c.status(id), payment.Returned)
	c.As(c.admin)
	return payment.Claim{Wallet: c.wallet, Method: "bank_transfer", Destination: "sealed", Payee: "sealed", Booking: bank.Withdrawals}
}

func (c *counter) unclaimed() (sum ledger.Amount) {
	c.Read(func(v *store.View) {
		for _, u := range wallet.AllUnclaimed(v, identity.AEVION, nil) {
			sum += wallet.Balance(v, u.Wallet)
		}
	})
	return sum
}

func (c *counter) isRestored() {
	c.Advance(store.Minute)
	c.AsNode(func() {
		fsmtest.Must(c.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored", Node: "node-1"})
	})
}

func claimRefusals() []bank.Refusal {
	on := func(code string, spoil func(*counter)) bank.Refusal {
		return bank.On(payment.PayUnclaimed.Name, code, func(b *bank.Bank) error {
			c := open(b, true)
			claim := c.comesBackLate()
			spoil(c)
			return bank.Submit(b, payment.PayUnclaimed, claim)
		})
	}
	return []bank.Refusal{
		bank.On(payment.ApprovePayout.Name, approval.ErrLapsed.Code, func(b *bank.Bank) error {
			c := open(b, true)
			review := payment.Review{ID: fsmtest.Must(c.Machine, payment.PayUnclaimed, c.comesBackLate()).ID}
			c.Set("QPAYNET_ADMIN_EMAILS", "second@example.org")
			c.Register("second@example.org")
			return bank.Submit(b, payment.ApprovePayout, review)
		}),
		on("unclaimed_money_held", (*counter).isRestored),
		on("forbidden", func(c *counter) { c.As(c.ann) }),
		on("rail_unavailable", func(c *counter) { c.Set("QPAYNET_BANK_ACCOUNT", "") }),
		on("unclaimed_not_found", func(c *counter) { bank.By(c.Bank, c.ann, wallet.OpenWallet, wallet.Open{Currency: "KZT"}) }),
		on("second_person_required", func(c *counter) {
			c.Set("QPAYNET_ADMIN_EMAILS", "ann@example.org")
			c.Set("AEVION_FOUR_EYES", "1")
			c.As(c.ann)
		}),
	}
}

func TestStaffPayOutWhatHasComeBackToAClosedWallet(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{}), true)
	claim := c.comesBackLate()
	c.Equal(c.unclaimed(), ledger.Amount(10_000))

	first := fsmtest.Must(c.Machine, payment.PayUnclaimed, claim)
	c.Equal([]any{first.Status, first.Amount, first.Fee, c.unclaimed()}, []any{payment.Requested, ledger.Amount(10_000), ledger.Amount(0), ledger.Amount(0)})
	fsmtest.Must(c.Machine, payment.RejectPayout, payment.Review{ID: first.ID})
	c.Equal(c.unclaimed(), ledger.Amount(10_000))

	second := fsmtest.Must(c.Machine, payment.PayUnclaimed, claim)
	fsmtest.Must(c.Machine, payment.ApprovePayout, payment.Review{ID: second.ID})
	c.Equal(bank.By(c.Bank, operator, payment.ExportPayouts, payment.Export{Tenant: identity.AEVION}).Count, int64(1))
	bank.By(c.Bank, operator, payment.ImportOutcomes, outcomes(payment.Outcome{Payout: second.ID, External: "again"}))
	c.Equal([]any{c.status(second.ID), c.unclaimed(), c.Balance(c.wallet)}, []any{payment.Settled, ledger.Amount(0), ledger.Amount(0)})
}

func TestARestoreHoldsTheReleasedPayoutOfUnclaimedMoney(t *testing.T) {
	resume := func(c *counter, sent ...payment.Sent) {
		bank.By(c.Bank, operator, payment.ResumeExports, payment.Resume{Tenant: identity.AEVION, Epoch: 2, Sent: sent})
	}
	debitIn := func(currency string) func(*counter) {
		return func(c *counter) {
			resume(c)
			lost := payment.Receipt{External: "lost", Amount: 10_000, Currency: currency, Debit: true}
			bank.By(c.Bank, operator, payment.CreditReceipts, payment.Receipts{Tenant: identity.AEVION, Rail: payment.Bank, Rows: []payment.Receipt{lost}})
		}
	}
	for name, test := range map[string]struct {
		then func(*counter)
		want payment.UnclaimedHold
	}{
		"exports are not resumed":     {func(*counter) {}, payment.NotResumed},
		"a file has a lost payout":    {func(c *counter) { resume(c, payment.Sent{Number: 2, Payouts: []string{"0"}}) }, payment.LostFile},
		"a debit waits":               {debitIn("KZT"), payment.LostDebit},
		"a debit in another currency": {debitIn("USD"), ""},
		"nothing is lost":             {func(c *counter) { resume(c) }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			c := open(bank.New(t, fsmtest.Options{}), true)
			claim := c.comesBackLate()
			c.isRestored()
			test.then(c)
			if test.want != "" {
				c.Equal(bank.Submit(c.Bank, payment.PayUnclaimed, claim), test.want.Err())
				return
			}
			c.Equal(fsmtest.Must(c.Machine, payment.PayUnclaimed, claim).Amount, ledger.Amount(10_000))
		})
	}
}

func TestUnderDualControlNobodyApprovesThePayoutOfUnclaimedMoneyThatTheyAskedFor(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{}), true)
	claim := c.comesBackLate()
	c.Set("AEVION_FOUR_EYES", "1")
	c.Set("QPAYNET_ADMIN_EMAILS", "admin@example.org,second@example.org")
	review := payment.Review{ID: fsmtest.Must(c.Machine, payment.PayUnclaimed, claim).ID}
	c.Equal(bank.Submit(c.Bank, payment.ApprovePayout, review), error(identity.ErrSecondPerson))
	c.Register("second@example.org")
	c.Equal(fsmtest.Must(c.Machine, payment.ApprovePayout, review).Status, payment.Approved)
}

func TestThePayoutOfAPartnersUserWaitsWhileTheirIdentityIsWithdrawn(t *testing.T) {
	p := bank.New(t, fsmtest.Options{}).NewPartner()
	ordered(p)
	withdrawal := kyc.Decision{Withdraw: true}
	p.Read(func(v *store.View) { withdrawal.Case = kyc.Of(v, p.User.Tenant, store.ID(p.User.ID)).ID })
	bank.By(p.Bank, bank.Ana, kyc.DecideCase, withdrawal)
	p.As(atSocket)
	p.Equal(bank.Submit(p.Bank, payment.ExportPayouts, payment.Export{Tenant: identity.Qash}), error(payment.ErrNothingApproved))
	p.Identify(p.User)
	p.Equal(fsmtest.Must(p.Machine, payment.ExportPayouts, payment.Export{Tenant: identity.Qash}).Count, int64(1))
}

func TestWhatADeletedUserLeftBeforeTheUpgradeCanBePaidOut(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{Version: 1}), true)
	bank.By(c.Bank, c.ann, identity.DeleteAccount, identity.Delete{Version: 1})
	bank.By(c.Bank, operator, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 2})
	c.Equal(c.unclaimed(), ledger.Amount(0))
	p := bank.By(c.Bank, c.admin, payment.PayUnclaimed, payment.Claim{Wallet: c.wallet, Destination: "sealed", Payee: "sealed"})
	c.Equal([]any{p.Amount, c.Balance(c.wallet)}, []any{ledger.Amount(10_000), ledger.Amount(0)})
}

func TestStaffCannotPayOutAWalletThatItsOwnerCanUse(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{}), true)
	c.freeze()
	c.As(c.admin)
	c.Equal(bank.Submit(c.Bank, payment.PayUnclaimed, payment.Claim{Wallet: c.wallet}), error(payment.ErrNotUnclaimed))
}

func TestThePayoutOfAPartnersSuspendedUserWaits(t *testing.T) {
	p := bank.New(t, fsmtest.Options{}).NewPartner()
	ordered(p)
	p.Suspend(p.User, true)
	p.As(atSocket)
	p.Equal(bank.Submit(p.Bank, payment.ExportPayouts, payment.Export{Tenant: identity.Qash}), error(payment.ErrNothingApproved))
	p.Suspend(p.User, false)
	p.Equal(fsmtest.Must(p.Machine, payment.ExportPayouts, payment.Export{Tenant: identity.Qash}).Count, int64(1))
}

func TestThePayoutsOfASuspendedPartnerWaitFromVersion7(t *testing.T) {
	for version, exported := range map[uint32]error{6: nil, 7: payment.ErrNothingApproved} {
		p := bank.New(t, fsmtest.Options{Version: version}).NewPartner()
		ordered(p)
		suspend := func(on bool) {
			p.As(fsm.Actor{Kind: fsm.Operator, Tenant: identity.Qash, ID: "ana"})
			fsmtest.Must(p.Machine, identity.SuspendPartner, identity.PartnerChange{Partner: store.ID(p.User.Tenant), Suspend: on})
			p.As(atSocket)
		}
		suspend(true)
		p.Equal(bank.Submit(p.Bank, payment.ExportPayouts, payment.Export{Tenant: identity.Qash}), exported)
		if exported != nil {
			suspend(false)
			p.Equal(fsmtest.Must(p.Machine, payment.ExportPayouts, payment.Export{Tenant: identity.Qash}).Count, int64(1))
		}
	}
}

func TestTheSandboxPlaysNoPayoutOfASuspendedUser(t *testing.T) {
	p := bank.New(t, fsmtest.Options{}).NewPartner()
	p.Deposit(p.Pesos, 1000)
	id := fsmtest.Must(p.Machine, payment.OrderPayout, bank.Payout(400, "first")).ID
	play := func() (s payment.Status, due bool) {
		p.Advance(store.Minute)
		p.AsNode(func() { fsmtest.Must(p.Machine, payment.PlaySandbox, struct{}{}) })
		p.Read(func(v *store.View) {
			found, _ := payment.Get(v, p.User.Tenant, id)
			_, due = payment.NextPlay(v)
			s = found.Status
		})
		return s, due
	}
	p.Suspend(p.User, true)
	status, due := play()
	p.Equal([]any{status, due}, []any{payment.Approved, false})
	p.Suspend(p.User, false)
	status, _ = play()
	p.Equal(status, payment.Settled)
}

func TestALostDebitHoldsUnclaimedMoneyBehind5000WaitingLines(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{}), true)
	c.restored(2)
	fsmtest.Must(c.Machine, payment.ResumeExports, payment.Resume{Tenant: identity.AEVION, Epoch: 2})
	recordLines(c.Bank, payment.Stated{Line: payment.Line{Amount: -400}})
	c.Advance(store.Minute)
	recordLines(c.Bank, slices.Repeat([]payment.Stated{{Line: payment.Line{Amount: 1}}}, 5000)...)
	c.Read(func(v *store.View) {
		c.Equal(payment.HoldAfterRestore(v, identity.AEVION, "KZT", c.Clock), payment.LostDebit)
	})
}
