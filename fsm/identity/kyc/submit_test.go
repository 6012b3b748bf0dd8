package kyc_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/outbox"
	"coffer/store"
)

func newBank(t *testing.T) *bank.Bank { return bank.New(t, fsmtest.Options{}) }

func actions(b *bank.Bank, trail identity.Trail, id string) (list []string) {
	b.Read(func(v *store.View) {
		for _, row := range identity.AuditOf(v, identity.AEVION, trail, store.ID(id), 0) {
			list = append(list, row.Action)
		}
	})
	return list
}

func latest(b *bank.Bank, user string) (k kyc.Case) {
	b.Read(func(v *store.View) { k = kyc.Of(v, identity.AEVION, store.ID(user)) })
	return k
}

func decide(b *bank.Bank, user string, verify bool, reason string, want *fsm.Rejection) {
	b.Helper()
	who := b.Actor
	b.As(b.Admin())
	in := kyc.Decide{User: store.ID(user), Verify: verify, Reason: reason}
	if want == nil {
		fsmtest.Must(b.Machine, kyc.DecideSubmission, in)
	} else {
		fsmtest.Rejects(b.Machine, kyc.DecideSubmission, in, want)
	}
	b.As(who)
}

func TestTheStatesOfKYC(t *testing.T) {
	b := newBank(t)
	ann := b.Register("ann@example.org")
	b.Equal(latest(b, ann.ID), kyc.Case{User: store.ID(ann.ID), Tenant: identity.AEVION, Status: kyc.None})
	decide(b, ann.ID, true, "", kyc.ErrNotPending)

	in := kyc.Submit{FullName: "Ann Example", Number: "123456789012", Address: "1 Street", Documents: []kyc.Document{{Type: "id", Reference: "r"}}}
	got := fsmtest.Must(b.Machine, kyc.SubmitCase, in)
	b.Equal(got, kyc.Submitted{Status: kyc.Pending})
	first := latest(b, ann.ID)
	b.Equal([]any{first.FullName, first.Number, first.Address, len(first.Documents), first.VerifiedAt}, []any{in.FullName, in.Number, in.Address, 1, store.Time(0)})

	decide(b, ann.ID, false, "blurred", nil)
	rejected := latest(b, ann.ID)
	b.Equal([]any{rejected.Status, rejected.Reason, rejected.RejectedAt > first.SubmittedAt}, []any{kyc.Rejected, "blurred", true})
	decide(b, ann.ID, true, "", kyc.ErrNotPending)
	decide(b, ann.ID, false, "again", kyc.ErrNotPending)

	in.FullName, in.Documents = "Ann B. Example", nil
	fsmtest.Must(b.Machine, kyc.SubmitCase, in)
	again := latest(b, ann.ID)
	b.Equal([]any{again.Status, again.Reason, again.RejectedAt, again.FullName, len(again.Documents)}, []any{kyc.Pending, "", store.Time(0), "Ann B. Example", 0})
	other := in
	other.FullName = "Eve" // an administrator may be looking at the first one
	fsmtest.Rejects(b.Machine, kyc.SubmitCase, other, identity.ErrPending)
	b.Equal(latest(b, ann.ID), again)

	decide(b, ann.ID, true, "ignored", nil)
	verified := latest(b, ann.ID)
	b.Equal([]any{verified.Status, verified.Reason, verified.VerifiedAt > 0}, []any{kyc.Verified, "", true})
	decide(b, ann.ID, true, "twice", kyc.ErrNotPending)
	in.FullName = "Eve"
	b.Equal(fsmtest.Must(b.Machine, kyc.SubmitCase, in), kyc.Submitted{Status: kyc.Verified}) // stays as it is
	b.Equal(latest(b, ann.ID), verified)
	b.Equal(actions(b, identity.MoneyTrail, ann.ID), []string{"kyc_verified", "kyc_submitted", "kyc_rejected", "kyc_submitted"})
}

func TestAutoVerifyVerifiesOnSubmission(t *testing.T) {
	b := newBank(t)
	ann := b.Register("ann@example.org")
	fsmtest.Must(b.Machine, kyc.SubmitCase, kyc.Submit{FullName: "Ann"})
	b.Set("QPAYNET_KYC_AUTO_VERIFY", "1")
	b.Equal(latest(b, ann.ID).Status, kyc.Pending) // not by itself
	decide(b, ann.ID, false, "blurred", nil)
	b.Equal(fsmtest.Must(b.Machine, kyc.SubmitCase, kyc.Submit{FullName: "Ann"}), kyc.Submitted{Status: kyc.Verified, AutoVerified: true})
	b.Equal(latest(b, ann.ID).VerifiedAt, b.Clock)
	b.Read(func(v *store.View) { b.Equal(outbox.At(v, outbox.Length(v)-1).Kind, kyc.Verified.Event()) })
	// A second time it is verified already, which nobody did by itself.
	b.Equal(fsmtest.Must(b.Machine, kyc.SubmitCase, kyc.Submit{}), kyc.Submitted{Status: kyc.Verified})
}

// The outside hears of every decision: webhooks and notifications are made from
// these events.
func TestADecisionIsQueued(t *testing.T) {
	b := newBank(t)
	for email, verify := range map[string]bool{"ann@example.org": true, "bob@example.org": false} {
		who := b.Register(email)
		fsmtest.Must(b.Machine, kyc.SubmitCase, kyc.Submit{FullName: email})
		decide(b, who.ID, verify, "blurred", nil)
		want := kyc.Rejected.Event()
		if verify {
			want = kyc.Verified.Event()
		}
		b.Read(func(v *store.View) {
			e := outbox.At(v, outbox.Length(v)-1)
			b.Equal([]any{e.Kind, e.Users}, []any{want, []store.ID{store.ID(who.ID)}})
		})
	}
}

func TestSubmissionsThatWaitComeFirst(t *testing.T) {
	b := newBank(t)
	var users []string
	for _, name := range []string{"a", "b", "c", "d", "e"} {
		who := b.Register(name + "@example.org")
		fsmtest.Must(b.Machine, kyc.SubmitCase, kyc.Submit{FullName: name})
		users = append(users, who.ID)
	}
	decide(b, users[1], true, "", nil)
	decide(b, users[3], false, "x", nil)
	names := func(status kyc.Status) (list []string) {
		b.Read(func(v *store.View) {
			rows := kyc.Submissions(v, identity.AEVION, nil)
			if status != "" {
				rows = kyc.SubmissionsIn(v, identity.AEVION, status, nil)
			}
			for _, k := range rows {
				list = append(list, k.FullName)
			}
		})
		return list
	}
	b.Equal(names(""), []string{"e", "c", "a", "b", "d"})
	b.Equal(names(kyc.Pending), []string{"e", "c", "a"})
	b.Equal(names(kyc.Verified), []string{"b"})
	b.Equal(names(kyc.Rejected), []string{"d"})
}

// One person is verified once in a tenant, whoever or whatever decides, and may
// come back once the account is deleted.
func TestOnePersonIsVerifiedOnce(t *testing.T) {
	b := newBank(t)
	in := kyc.Submit{Person: "keyed hash of one number"}
	ann := b.Register("ann@example.org")
	fsmtest.Must(b.Machine, kyc.SubmitCase, in)
	twin := b.Register("twin@example.org")
	fsmtest.Must(b.Machine, kyc.SubmitCase, in)
	decide(b, ann.ID, true, "", nil)
	decide(b, twin.ID, true, "", kyc.ErrSamePerson)
	decide(b, twin.ID, false, "the same person", nil)

	b.Set("QPAYNET_KYC_AUTO_VERIFY", "1")
	b.Equal(fsmtest.Must(b.Machine, kyc.SubmitCase, in), kyc.Submitted{Status: kyc.Pending})
	b.As(ann)
	fsmtest.Must(b.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
	decide(b, twin.ID, true, "", nil)
}

// TestNobodyIsVerifiedUnseen: between a look and the decision another administrator
// may reject, and the user submit something else.
func TestNobodyIsVerifiedUnseen(t *testing.T) {
	b := newBank(t)
	ann := b.Register("ann@example.org")
	submit := func(person string) store.Time {
		fsmtest.Must(b.Machine, kyc.SubmitCase, kyc.Submit{Person: person})
		at := latest(b, ann.ID).SubmittedAt
		return at - at%store.Time(store.Millisecond) // as it is shown
	}
	seen := submit("honest")
	decide(b, ann.ID, false, "blurred", nil)
	b.Clock += store.Time(store.Second)
	now := submit("somebody else")
	b.As(b.Admin())
	in := kyc.Decide{User: store.ID(ann.ID), Verify: true, SubmittedAt: seen}
	fsmtest.Rejects(b.Machine, kyc.DecideSubmission, in, kyc.ErrNotPending)
	in.SubmittedAt = now
	fsmtest.Must(b.Machine, kyc.DecideSubmission, in)
}

// One person with two accounts is still one person.
func TestAnAdministratorIsNotVerifiedByHimselfUnderAnotherAccount(t *testing.T) {
	b := newBank(t)
	second := b.Register("second@example.org")
	fsmtest.Must(b.Machine, kyc.SubmitCase, kyc.Submit{Person: "boss"})
	b.As(b.Admin())
	fsmtest.Must(b.Machine, kyc.SubmitCase, kyc.Submit{Person: "boss"})
	fsmtest.Rejects(b.Machine, kyc.DecideSubmission, kyc.Decide{User: store.ID(second.ID), Verify: true}, identity.ErrSecondPerson)
}
