//go:build linux

package release

import (
	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/aevion/donation"
	"coffer/fsm/wallet"
	"coffer/store"
)

var customerLoopholes = []loophole{
	{name: "FreezesHoldUnclaimed", prepare: payUnclaimedFromFrozenWallet, refusal: wallet.ErrInactive},
	{name: "CapBoundsAllPayments", prepare: donateAboveLimit, refusal: wallet.ErrAboveCap},
	{name: "AEVION_STAFF_ENTRIES", prepare: appendEntryAsCustomer, refusal: identity.ErrForbidden, isChoice: true},
	{name: "QPAYNET_STRIPE_LIVE_ONLY", prepare: topUpWithTestCard, isAboveLog: true},
}

// openWallet opens a wallet for the acting user, into which the bank pays an amount in KZT.
func (s *story) openWallet(amount ledger.Amount) store.ID {
	s.Helper()
	defer s.As(s.Actor)
	id := s.Open("KZT", "", 0)
	s.importCredit(identity.AEVION, fsmtest.Must(s.Machine, payment.GiveReference, payment.OfWallet{Wallet: id}).Reference, amount, "KZT")
	s.Equal(s.Balance(id), amount)
	return id
}

func (s *story) payUnclaimed(id store.ID) {
	s.Helper()
	claim := payment.Claim{Wallet: id, Method: "bank_transfer", Booking: bank.Withdrawals}
	claim.Destination, claim.Payee = s.key.Seal("DE89370400440532013000"), s.key.Seal("Ann Example")
	bank.By(s.Bank, s.Admin(), payment.PayUnclaimed, claim)
}

func payUnclaimedFromFrozenWallet(s *story) func() {
	s.Register("suspect@example.org")
	id := s.openWallet(900)
	bank.By(s.Bank, s.Admin(), wallet.FreezeWallet, wallet.Freeze{ID: id, Reason: "sealed"})
	return func() {
		fsmtest.Must(s.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
		s.payUnclaimed(id)
	}
}

func donateAboveLimit(s *story) func() {
	s.Set("QPAYNET_MAX_TRANSFER", "100")
	s.Register("organizer@example.org")
	campaign := fsmtest.Must(s.Machine, donation.StartCampaign, donation.Start{Category: "health", Currency: "KZT", Target: 90_000}).ID
	bank.By(s.Bank, s.Admin(), donation.ApproveCampaign, donation.Approval{ID: campaign})
	s.Register("donor@example.org")
	from := s.openWallet(20_000)
	return func() {
		fsmtest.Must(s.Machine, donation.Donate, donation.Gift{Campaign: campaign, Wallet: from, Amount: 20_000})
	}
}

func appendEntryAsCustomer(s *story) func() {
	s.Register("stranger@example.org")
	return func() {
		fsmtest.Must(s.Machine, ledger.AppendExternal, ledger.External{Kind: "transfer", Amount: 1, Currency: "USD"})
	}
}

// An event of Stripe's test mode became the same receipt as a real payment.
func topUpWithTestCard(s *story) func() {
	s.Register("tester@example.org")
	order := payment.Checkout{Prefix: "chk", Wallet: s.Open("KZT", "", 0), Amount: 10_000, Cards: true, Booking: bank.Deposits}
	checkout := fsmtest.Must(s.Machine, payment.OpenCheckout, order).Payment
	return func() {
		stripe := fsm.Actor{Kind: fsm.Service, ID: payment.Stripe, Tenant: identity.AEVION}
		paid := payment.Receipt{External: "pi_test", Checkout: checkout.ID, Amount: checkout.Amount, Currency: checkout.Currency}
		bank.By(s.Bank, stripe, payment.CreditReceipts, payment.Receipts{Tenant: identity.AEVION, Rail: payment.Stripe, Rows: []payment.Receipt{paid}})
		s.Equal(s.Balance(order.Wallet), order.Amount)
	}
}
