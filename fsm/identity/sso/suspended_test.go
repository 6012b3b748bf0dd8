package sso_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// suspenders lists who can suspend a person, and end that again. Ada is an administrator of all three APIs.
var suspenders = map[string]func(b *bank.Bank, ada, person map[string]fsm.Actor, suspend bool){
	"an operator": func(b *bank.Bank, _, person map[string]fsm.Actor, suspend bool) {
		b.Suspend(person[identity.AEVION], suspend)
	},
	"an administrator of AEVION": func(b *bank.Bank, ada, person map[string]fsm.Actor, suspend bool) {
		bank.By(b, ada[identity.AEVION], identity.JudgeUser, identity.Verdict{User: store.ID(person[identity.AEVION].ID), Suspend: suspend})
	},
	"an administrator of VirtuOZ": func(b *bank.Bank, ada, person map[string]fsm.Actor, suspend bool) {
		change := member.StatusChange{Order: member.Order{User: store.ID(person[identity.VirtuOZ].ID)}, Status: member.Active}
		if suspend {
			change.Status = member.Suspended
		}
		bank.By(b, ada[identity.VirtuOZ], member.ChangeStatus, change)
	},
}

// atQash is a user as an operator of Qash, as the console lets them act.
func atQash(user fsm.Actor) fsm.Actor {
	return fsm.Actor{Kind: fsm.Operator, Tenant: identity.Qash, ID: user.ID, From: user.ID + "@qash"}
}

func TestTheRequestsOfASuspendedPersonCountNowhere(t *testing.T) {
	for name, suspend := range suspenders {
		t.Run("suspended by "+name, func(t *testing.T) {
			b := bank.New(t, fsmtest.Options{})
			b.Register("eve@example.org")
			freeze := freezing(b.Open("KZT", "", 0))
			customer := store.ID(b.Customer("eve").ID)
			nominee := b.Join("nina")
			funding := payment.Manual{Kind: payment.Funded, Partner: b.NewPartner().Tenant.ID, Amount: 100, Currency: "COP", External: "wire"}
			firm := b.NewFirm(true)
			b.Set("AEVION_FOUR_EYES", "1")
			roles := append([]string{"aevion:qash-operator"}, everywhere...)
			fritz, ada := signIn(b, arrival(b, "fritz", roles...)), signIn(b, arrival(b, "ada", roles...))

			wish := approval.Decide{ID: bank.By(b, fritz[identity.AEVION], approval.AskFor, freeze).Wish.ID}
			funded := approval.Decide{ID: bank.By(b, atQash(fritz[identity.AEVION]), approval.AskFor, approval.ActOf("FUNDING", payment.BookByHand, funding)).Wish.ID}
			entry := bank.By(b, fritz[identity.VirtuOZ], funds.Enter, funds.Entry{User: customer, Amount: 500, Currency: "USD", External: "by hand"})
			credit := funds.Decision{ID: entry.ID, Outcome: funds.Approve}
			bank.By(b, fritz[identity.VirtuOZ], member.Appoint, member.Appointment{Order: member.Order{User: nominee}, Role: rbac.Support})
			asked := bank.By(b, fritz[identity.MyPayVerse], treasury.Pay, firm.Order("500")).Transaction
			payout := treasury.Decision{Subject: treasury.Subject{ID: asked.ID}, Approve: true}

			suspend(b, ada, fritz, true)
			refuses(b, ada[identity.AEVION], approval.ApproveWish, wish, approval.ErrLapsed)
			refuses(b, atQash(ada[identity.AEVION]), approval.ApproveWish, funded, approval.ErrLapsed)
			refuses(b, ada[identity.VirtuOZ], funds.Resolve, credit, approval.ErrLapsed)
			refuses(b, ada[identity.MyPayVerse], treasury.Decide, payout, identity.ErrSuspended)
			b.Read(func(v *store.View) {
				_, nominated := member.NominationOf(v, nominee)
				b.Equal(nominated, false)
			})

			suspend(b, ada, fritz, false)
			bank.By(b, ada[identity.AEVION], approval.ApproveWish, wish)
			bank.By(b, atQash(ada[identity.AEVION]), approval.ApproveWish, funded)
			bank.By(b, ada[identity.VirtuOZ], funds.Resolve, credit)
			bank.By(b, ada[identity.MyPayVerse], treasury.Decide, payout)
		})
	}
}

func TestASuspensionOnAnotherAPIStopsNoRequestBeforeTheUpgradeIsFinalized(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 2})
	b.Register("eve@example.org")
	first, second := freezing(b.Open("KZT", "one", 0)), freezing(b.Open("KZT", "two", 0))
	b.Set("AEVION_FOUR_EYES", "1")
	fritz, ada := signIn(b, arrival(b, "fritz", everywhere...)), signIn(b, arrival(b, "ada", everywhere...))
	before := approval.Decide{ID: bank.By(b, fritz[identity.AEVION], approval.AskFor, first).Wish.ID}
	after := approval.Decide{ID: bank.By(b, fritz[identity.AEVION], approval.AskFor, second).Wish.ID}
	suspenders["an administrator of VirtuOZ"](b, ada, fritz, true)
	bank.By(b, ada[identity.AEVION], approval.ApproveWish, before)
	bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 3})
	refuses(b, ada[identity.AEVION], approval.ApproveWish, after, approval.ErrLapsed)
}
