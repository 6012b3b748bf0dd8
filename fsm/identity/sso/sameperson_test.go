package sso_test

import (
	"fmt"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/payment"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/wallet"
	"coffer/store"
)

// withAddress signs an administrator of all three APIs in, for whom the provider gives an address.
func withAddress(b *bank.Bank, name, address string) map[string]fsm.Actor {
	in := arrival(b, name, everywhere...)
	for i := range in.Links {
		in.Links[i].Email = address
	}
	return signIn(b, in)
}

func confirm(b *bank.Bank, who fsm.Actor) { bank.By(b, bank.Root, identity.VerifyEmail, subject(who)) }

func samePerson(b *bank.Bank, one, other fsm.Actor) (same bool) {
	b.Read(func(v *store.View) {
		same = identity.SamePerson(v, store.ID(one.ID), store.ID(other.ID))
		b.Equal(identity.SamePerson(v, store.ID(other.ID), store.ID(one.ID)), same)
	})
	return same
}

// refuses fails unless a command of somebody is refused in one way.
func refuses[In, Out any](b *bank.Bank, who fsm.Actor, c fsm.Command[In, Out], in In, want *fsm.Rejection) {
	b.Helper()
	b.As(who)
	_ = fsmtest.Rejects(b.Machine, c, in, want)
}

func freezing(id store.ID) approval.Act {
	act := approval.ActOf("wallet_frozen", wallet.FreezeWallet, wallet.Freeze{ID: id, Reason: "sealed"})
	act.Roles = []string{identity.MoneyAdmin}
	return act
}

func TestAConfirmedAddressMakesTwoAccountsOnePerson(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	customer, other := b.Register("alma@example.org"), b.Register("eve@example.org")
	confirm(b, other)
	staff := withAddress(b, "alma", "alma@example.org")[identity.AEVION]
	b.Equal(samePerson(b, staff, customer), false) // anybody can register an address
	confirm(b, customer)
	b.Equal([]bool{samePerson(b, staff, customer), samePerson(b, staff, other)}, []bool{true, false})

	withAddress(b, "alma", "")
	withAddress(b, "alma", "married@example.org")
	b.Equal(samePerson(b, staff, customer), true)
	b.Equal(samePerson(b, staff, withAddress(b, "her second subject", "married@example.org")[identity.AEVION]), true)
	b.Equal(samePerson(b, withAddress(b, "bob", "")[identity.AEVION], withAddress(b, "carl", "")[identity.AEVION]), false)
}

func TestTheFirstOfSeventeenAddressesStillMakesOnePerson(t *testing.T) {
	for version, want := range map[uint32]bool{5: false, 6: true} {
		b := bank.New(t, fsmtest.Options{Version: version})
		customer := b.Register("alma@example.org")
		confirm(b, customer)
		staff := withAddress(b, "alma", "alma@example.org")[identity.AEVION]
		for i := range 16 {
			withAddress(b, "alma", fmt.Sprintf("alma%d@example.org", i))
		}
		b.Equal(samePerson(b, staff, customer), want)
	}
}

func TestStaffOfAEVIONDecideNothingAboutTheirOwnCustomerAccount(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	customer := b.Register("alma@example.org")
	hers := b.Open("KZT", "", 500)
	confirm(b, customer)
	b.Set("AEVION_FOUR_EYES", "1")
	alma, bob := withAddress(b, "alma", "alma@example.org")[identity.AEVION], withAddress(b, "bob", "bob@example.org")[identity.AEVION]
	refuses(b, alma, approval.AskFor, freezing(hers), identity.ErrSecondPerson)
	refuses(b, alma, identity.JudgeUser, identity.Verdict{User: store.ID(customer.ID), Suspend: true}, identity.ErrSecondPerson)
	wish := bank.By(b, bob, approval.AskFor, freezing(hers)).Wish
	refuses(b, alma, approval.ApproveWish, approval.Decide{ID: wish.ID}, identity.ErrSecondPerson)
}

func TestStaffOfVirtuOZDecideNothingAboutTheirOwnCustomerAccount(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	seller, customer := b.Customer("sam"), b.Customer("alma")
	confirm(b, seller)
	confirm(b, customer)
	hers := store.ID(customer.ID)
	bank.By(b, customer, compliance.SubmitKYC, b.Application(customer, "passport"))
	draft := escrow.Draft{Terms: escrow.Terms{Title: "sealed", Amount: 100, Currency: "USD"}, Counterparty: "sam"}
	contract := bank.By(b, customer, escrow.Create, draft).Contract.ID
	bank.By(b, customer, escrow.Fund, escrow.Subject{ID: contract})
	bank.By(b, customer, escrow.OpenDispute, escrow.Complaint{ID: contract})
	line := payment.Receipt{External: "stray", Amount: 700, Currency: "USD", Reversal: true}
	bank.By(b, bank.Root, payment.CreditReceipts, payment.Receipts{Tenant: identity.VirtuOZ, Rail: payment.Bank, Rows: []payment.Receipt{line}})
	credit := payment.Clear{Tenant: identity.VirtuOZ, As: payment.AsCredit, To: hers}
	b.Read(func(v *store.View) {
		waiting, _ := payment.FindUnmatched(v, identity.VirtuOZ, payment.Bank, line.External)
		credit.ID = waiting.ID
	})
	b.Set("AEVION_FOUR_EYES", "1")
	alma, bob := withAddress(b, "alma", "alma")[identity.VirtuOZ], withAddress(b, "bob", "bob")[identity.VirtuOZ]

	entry := funds.Entry{User: hers, Amount: 500, Currency: "USD", External: "by hand"}
	refuses(b, alma, funds.Enter, entry, identity.ErrForbidden)
	refuses(b, alma, funds.Resolve, funds.Decision{ID: bank.By(b, bob, funds.Enter, entry).ID, Outcome: funds.Approve}, funds.ErrNotFound)
	refuses(b, alma, approval.AskFor, credit.Act(), identity.ErrSecondPerson)
	refuses(b, alma, approval.ApproveWish, approval.Decide{ID: bank.By(b, bob, approval.AskFor, credit.Act()).Wish.ID}, identity.ErrSecondPerson)
	refuses(b, alma, compliance.DecideKYC, compliance.Decision{User: hers, Status: kyc.Verified}, identity.ErrSecondPerson)
	refuses(b, alma, escrow.Resolve, escrow.Decision{ID: contract, Outcome: escrow.ToBuyer}, identity.ErrForbidden)
	refuses(b, alma, member.Appoint, member.Appointment{Order: member.Order{User: hers}, Role: rbac.Admin}, identity.ErrForbidden)
	bank.By(b, bob, escrow.Resolve, escrow.Decision{ID: contract, Outcome: escrow.ToBuyer})
}

func TestALocalAndALinkedAccountAreNotTwoAdministrators(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	appoint := member.Appointment{Order: member.Order{User: b.Join("eve")}, Role: rbac.Support}
	local := b.Staff("alma", rbac.Admin)
	confirm(b, local)
	linked := withAddress(b, "alma", "alma")[identity.VirtuOZ]
	b.Equal(bank.By(b, local, member.Appoint, appoint).Approvals.Waits(), true) // the match does not let her act alone
	refuses(b, linked, member.Appoint, appoint, identity.ErrSecondPerson)
}

func TestStaffOfMyPayVerseDoNotApproveThePayoutOfTheirOtherAccount(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	firm := b.NewFirm(true)
	decision := treasury.Decision{Subject: firm.Pays("500"), Approve: true}
	b.Set("AEVION_FOUR_EYES", "1")
	same := withAddress(b, "alma", "admin of "+string(firm.ID))[identity.MyPayVerse]
	refuses(b, same, treasury.Decide, decision, identity.ErrSecondPerson)
	bank.By(b, withAddress(b, "bob", "bob")[identity.MyPayVerse], treasury.Decide, decision)
}
