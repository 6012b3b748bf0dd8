package kyc_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/store"
)

func TestAVerifiedIdentityIsWithdrawnAndMayBeSubmittedAgain(t *testing.T) {
	b := newBank(t)
	ann := b.Register("ann@example.org")
	b.Verify()
	// A rejection of the submission that somebody else has verified meanwhile withdraws nothing.
	seen := latest(b, ann.ID).SubmittedAt
	late := kyc.Decide{User: store.ID(ann.ID), SubmittedAt: seen - seen%store.Time(store.Millisecond)}
	b.As(b.Admin())
	b.Equal(bank.Submit(b, kyc.DecideSubmission, late), error(kyc.ErrNotPending))
	b.As(ann)

	decide(b, ann.ID, false, "forged", nil)
	k := latest(b, ann.ID)
	b.Equal([]any{k.Status, k.Reason}, []any{kyc.Rejected, "forged"})
	b.Equal(fsmtest.Must(b.Machine, kyc.SubmitCase, kyc.Submit{FullName: "Ann"}).Status, kyc.Pending)
}

func TestAWithdrawnIdentityIsKeptWhenItsUserSubmitsAgainAndLeaves(t *testing.T) {
	b := newBank(t)
	ann := b.Register("ann@example.org")
	b.Verify()
	decide(b, ann.ID, false, "forged", nil)
	fsmtest.Must(b.Machine, kyc.SubmitCase, kyc.Submit{FullName: "Eve"})
	fsmtest.Must(b.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
	b.Read(func(v *store.View) {
		kept := kyc.AllOf(v, identity.AEVION, store.ID(ann.ID))
		b.Equal([]any{len(kept), kept[0].Status, kept[1].Reason}, []any{2, kyc.Rejected, "forged"})
	})
}

func TestVersion1WithdrawsNoIdentity(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 1})
	ann := b.Register("ann@example.org")
	b.Verify()
	decide(b, ann.ID, false, "forged", kyc.ErrNotPending)
}

func TestAVerifiedIdentityEndsWithItsDocument(t *testing.T) {
	b := newBank(t)
	ann := b.Register("ann@example.org")
	fsmtest.Must(b.Machine, kyc.SubmitCase, kyc.Submit{FullName: "Ann"})
	bank.By(b, b.Admin(), kyc.DecideSubmission, kyc.Decide{User: store.ID(ann.ID), Verify: true, Until: b.Clock.Add(store.Day)})
	for _, want := range []kyc.Status{kyc.Verified, kyc.Rejected} {
		b.Advance(13 * store.Hour)
		b.AsNode(func() { fsmtest.Must(b.Machine, kyc.ExpireCases, fsm.Nothing{}) })
		b.Equal(latest(b, ann.ID).Status, want)
	}
	b.Read(func(v *store.View) { _, due := kyc.NextExpiry(v); b.Equal(due, false) })
}

func TestAPartnersUserWhoseIdentityIsWithdrawnIsPendingAgain(t *testing.T) {
	p := newBank(t).NewPartner()
	user := func() (k kyc.Case, status identity.Status) {
		p.Read(func(v *store.View) {
			u, _ := identity.Get(v, p.User.Tenant, store.ID(p.User.ID))
			k, status = kyc.Of(v, u.Tenant, u.ID), u.Status
		})
		return k, status
	}
	k, _ := user()
	p.As(bank.Ana)
	p.Equal(bank.Submit(p.Bank, kyc.DecideCase, kyc.Decision{Case: k.ID}), error(kyc.ErrClosed))
	fsmtest.Must(p.Machine, kyc.DecideCase, kyc.Decision{Case: k.ID, Withdraw: true})
	k, status := user()
	p.Equal([]any{k.Status, status}, []any{kyc.Rejected, identity.UserPending})
	p.Equal(kyc.ErrState.Is(bank.Submit(p.Bank, kyc.DecideCase, kyc.Decision{Case: k.ID, Withdraw: true})), true)
	p.Identify(p.User)
	_, status = user()
	p.Equal(status, identity.UserActive)
}
