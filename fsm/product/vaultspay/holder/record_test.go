package holder_test

import (
	"errors"
	"testing"

	"coffer/fsm"
	"coffer/fsm/file"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/outbox"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/store"
)

type app struct {
	*bank.App
	ann, bob holder.Holder
}

func appIn(b *bank.Bank) app {
	b.Set("VAULTSPAY_KYC_AUTO_VERIFY", "false")
	return app{b.NewApp(), b.VerifiedHolder("ann"), b.Holder("bob")}
}

// look is at the first document of a holder.
func (a app) look(h holder.Holder) (look holder.Look) {
	a.Read(func(v *store.View) { look.File = h.Record(v).Files[0] })
	return look
}

func (a app) stands(h holder.Holder, status kyc.Status, refusal error) {
	a.Helper()
	a.Read(func(v *store.View) {
		got, card, send := h.Record(v).Case.Status, h.MayGetCard(v), h.MaySend(v)
		if got != status || !errors.Is(card, refusal) || !errors.Is(send, refusal) {
			a.Errorf("%s with %v and %v, want %s with %v", got, card, send, status, refusal)
		}
	})
}

func (a app) renew(documents []kyc.Document) {
	fsmtest.Must(a.Machine, holder.HandIn, holder.Papers{Holder: a.ann.Number, Amend: true, Documents: documents})
}

func (a app) pass(days int64) {
	a.Advance(days * store.Day)
	a.AsNode(func() { fsmtest.Must(a.Machine, kyc.ExpireCases, fsm.Nothing{}) })
}

func TestNewDocumentsStopNobodyAndUndoNoRejection(t *testing.T) {
	a := appIn(bank.New(t, fsmtest.Options{}))
	a.stands(a.bob, kyc.None, holder.ErrUnverified)
	old := a.look(a.ann)
	a.renew(a.Passport(a.ann, "second"))
	a.stands(a.ann, kyc.Pending, nil)
	fsmtest.Rejects(a.Machine, holder.ViewFile, old, file.ErrNoFile)
	fsmtest.Must(a.Machine, holder.Decide, holder.Decision{Holder: a.ann.Number})
	fsmtest.Must(a.Machine, holder.StateAddress, holder.Statement{Holder: a.ann.Number, Type: "OTHER"})
	a.stands(a.ann, kyc.Rejected, holder.ErrUnverified)
	a.renew(a.Passport(a.ann, "third"))
	a.stands(a.ann, kyc.Pending, holder.ErrUnverified)
}

func TestARecordReopensWhenItsLastDocumentExpires(t *testing.T) {
	a := appIn(bank.New(t, fsmtest.Options{}))
	permit, verify := a.Passport(a.ann, "permit"), holder.Decision{Holder: a.ann.Number, Verify: true}
	permit[0].Type, permit[0].ValidUntil = "RESIDENCE_PERMIT", a.Clock.Add(store.Day)
	a.renew(permit)
	fsmtest.Must(a.Machine, holder.Decide, verify)
	a.pass(3649)
	a.stands(a.ann, kyc.Verified, nil)
	a.pass(2)
	a.stands(a.ann, kyc.Created, nil)
	fsmtest.Rejects(a.Machine, holder.Decide, verify, kyc.ErrClosed)
	a.Read(func(v *store.View) {
		last := outbox.Published.At(v, outbox.Published.Length(v)-1)
		_, due := kyc.NextExpiry(v)
		a.Equal([]any{last.Text("previous"), last.Text("status"), due}, []any{"verified", "pending", false})
	})
}

func TestEachLookIsOnTheTrail(t *testing.T) {
	a := appIn(bank.New(t, fsmtest.Options{}))
	bank.By(a.Bank, a.Second, holder.ViewFile, a.look(a.ann))
	var viewers []string
	a.Read(func(v *store.View) {
		for _, row := range identity.AuditOf(v, a.ann.Tenant, identity.MoneyTrail, a.ann.User, 0) {
			if row.Action == "kyc_document_viewed" {
				viewers = append(viewers, string(row.Actor))
			}
		}
	})
	a.Equal(viewers, []string{a.Second.ID})
}

func TestOnlyWhoWasVerifiedIsKeptForAuditors(t *testing.T) {
	a := appIn(bank.New(t, fsmtest.Options{}))
	a.Complete(a.bob, "bob")
	a.renew(a.Passport(a.ann, "ann"))
	for _, h := range []holder.Holder{a.ann, a.bob} {
		look, kept := a.look(h), h == a.ann
		fsmtest.Must(a.Machine, holder.Delete, holder.Deletion{Holder: h.Number})
		fsmtest.Rejects(a.Machine, holder.ViewFile, look, file.ErrNoFile)
		a.Read(func(v *store.View) {
			key, there := identity.DataKeyOf(v, h.User)
			a.Equal([]bool{there, key.LockedAt != 0, len(h.Profile(v).Personal) > 0}, []bool{kept, kept, kept})
		})
	}
	a.Read(func(v *store.View) {
		for _, id := range kyc.Queue(v, a.ann.Tenant, kyc.Pending) {
			t.Errorf("%s still waits", id)
		}
	})
	a.Complete(a.Holder("ann again"), "ann")
}
