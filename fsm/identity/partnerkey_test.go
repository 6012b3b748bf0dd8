package identity_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/store"
)

func keyFor(partner store.ID) identity.NewPartnerKey {
	return identity.NewPartnerKey{Partner: partner, Key: identity.NewKey{Prefix: "key", Hash: "another"}}
}

// partnerInProduction has a key already. The operator Ana acts.
func partnerInProduction(b *bank.Bank) *bank.Partner {
	p := b.NewPartner()
	b.EnterProduction()
	b.As(bank.Ana)
	return p
}

func partnerKeyRefusals() []bank.Refusal {
	return []bank.Refusal{
		bank.On(identity.IssuePartnerKey.Name, "approver_required", func(b *bank.Bank) error {
			return bank.Submit(b, identity.IssuePartnerKey, keyFor(partnerInProduction(b).Tenant.ID))
		}),
		bank.On(identity.AllowKey.Name, "not_permitted", func(b *bank.Bank) error {
			return bank.Submit(b, identity.AllowKey, identity.WantedKey{Partner: partnerInProduction(b).Tenant.ID})
		}),
		bank.On(identity.AllowKeyUse.Name, "not_permitted", func(b *bank.Bank) error {
			b.As(b.NewPartner().Server)
			return bank.Submit(b, identity.AllowKeyUse, identity.KeyUse{})
		}),
		bank.On(identity.ReplaceOwnKey.Name, "key_already_replaced", func(b *bank.Bank) error {
			b.As(partnerInProduction(b).Server)
			fsmtest.Must(b.Machine, identity.ReplaceOwnKey, identity.NewKey{Prefix: "key", Hash: "first"})
			return bank.Submit(b, identity.ReplaceOwnKey, identity.NewKey{Prefix: "key", Hash: "second"})
		}),
		bank.On(identity.ReplaceOwnKey.Name, "forbidden", func(b *bank.Bank) error {
			b.CreateLedger("shop")
			return bank.Submit(b, identity.ReplaceOwnKey, bank.LedgerKey)
		}),
	}
}

func TestAnApprovalLetsItsAuthorIssueOneKeyWithinAWeek(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	wanted := keyFor(partnerInProduction(b).Tenant.ID)
	request := bank.Pending(b, identity.IssuePartnerKey, wanted)
	b.Equal(bank.Pending(b, identity.IssuePartnerKey, wanted), request)
	_ = fsmtest.Rejects(b.Machine, approval.ApproveWish, request, identity.ErrSecondPerson)
	_ = fsmtest.Rejects(b.Machine, approval.PrepareAlone, request, approval.ErrNeverAlone)
	bank.By(b, bank.Ben, approval.ApproveWish, request)
	fsmtest.Must(b.Machine, identity.IssuePartnerKey, wanted)

	bank.By(b, bank.Ben, approval.ApproveWish, bank.Pending(b, identity.IssuePartnerKey, wanted))
	b.Advance(7 * store.Day)
	bank.Pending(b, identity.IssuePartnerKey, wanted)
}

func TestAColleagueWhoAsksForTheSameKeyGetsItAndTheAuthorDoesNot(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	wanted := keyFor(partnerInProduction(b).Tenant.ID)
	first := bank.Pending(b, identity.IssuePartnerKey, wanted)
	bank.By(b, bank.Ben, identity.IssuePartnerKey, wanted)
	b.Equal(bank.Pending(b, identity.IssuePartnerKey, wanted) == first, false)
}

func TestATokenAndAnAccountOfTheConsoleAreNotTwoPeople(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	user := b.Register("ana@example.org")
	wanted := keyFor(partnerInProduction(b).Tenant.ID)
	request := bank.Pending(b, identity.IssuePartnerKey, wanted)
	b.As(fsm.Actor{Kind: fsm.Operator, ID: user.ID, From: user.ID + "@qash", Tenant: identity.Qash})
	_ = fsmtest.Rejects(b.Machine, approval.ApproveWish, request, identity.ErrSecondPerson)
	bank.Pending(b, identity.IssuePartnerKey, wanted)
}

func TestOnlyTheFirstKeyOfAPartnerWithoutMoneyNeedsNoApprover(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	partnerInProduction(b)
	add := func() store.ID {
		return fsmtest.Must(b.Machine, identity.AddPartner, identity.NewPartner{Name: "New SAS"}).ID
	}
	empty := add()
	key := fsmtest.Must(b.Machine, identity.IssuePartnerKey, keyFor(empty))
	fsmtest.Must(b.Machine, identity.RevokePartnerKey, identity.PartnerKey{Partner: empty, Key: key.ID})
	bank.Pending(b, identity.IssuePartnerKey, keyFor(empty))
	b.Set("QASH_BANK_ACCOUNT", "Qash SAS;0012345678;COLOCOBM")
	for _, kind := range []payment.ManualKind{payment.Funded, payment.CreditLimit} {
		funded := add()
		fsmtest.Must(b.Machine, payment.BookByHand, payment.Manual{Kind: kind, Partner: funded, Amount: 100, Currency: "COP", External: string(kind)})
		bank.Pending(b, identity.IssuePartnerKey, keyFor(funded))
	}
}

func TestAPartnerReplacesItsKeyByOneThatStaffHaveNotSeen(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	old := partnerInProduction(b).Server
	replaced := bank.By(b, old, identity.ReplaceOwnKey, identity.NewKey{Prefix: "key", Hash: "own", Scopes: []string{"more"}})
	b.Equal(len(replaced.Scopes), 0)
	bank.By(b, replaced.Actor(), identity.EnrolUser, identity.Enrolment{Email: "bob"})
	b.As(old)
	_ = fsmtest.Rejects(b.Machine, identity.ReplaceOwnKey, identity.NewKey{Prefix: "key", Hash: "stolen"}, identity.ErrKeyReplaced)
	_ = fsmtest.Rejects(b.Machine, identity.EnrolUser, identity.Enrolment{Email: "eve"}, identity.ErrInvalidKey)
}
