package kyc

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Rejections of decisions.
var (
	ErrNotPending = fsm.Reject(fsm.NotFound, "not_found_or_not_pending")
	ErrSamePerson = fsm.Reject(fsm.Conflict, "iin_already_verified")
)

// Decide is the input of DecideSubmission.
type Decide struct {
	User   store.ID `cbor:"1,keyasint"`
	Verify bool     `cbor:"2,keyasint,omitempty"`
	Reason string   `cbor:"3,keyasint,omitempty"` // of a rejection
	// SubmittedAt is when what the administrator has seen was submitted, in whole
	// milliseconds; zero decides on whatever waits.
	SubmittedAt store.Time `cbor:"4,keyasint,omitempty"`
	Until       store.Time `cbor:"5,keyasint,omitempty" since:"2"` // when the document of a verified identity ends; zero for never
}

// DecideSubmission verifies or rejects a user's pending case. A rejection that names no
// submission also withdraws a verified identity. Only an identity.MoneyAdmin may, and never their own.
var DecideSubmission = fsm.Command[Decide, fsm.Nothing]{
	Name:    "kyc.decide_submission/1",
	Rejects: fsm.Rejections{identity.ErrForbidden, ErrNotPending, identity.ErrSecondPerson, ErrSamePerson},
	Words: fsm.Words{
		Act:          "reject the KYC application of {user:User}",
		Group:        "customers",
		VariantField: "Verify",
		Variants:     map[string]fsm.Words{"true": {Act: "verify the identity of {user:User}"}},
	},
}

func decideSubmission(ctx *fsm.Context, c Decide) (fsm.Nothing, error) {
	if !identity.Holds(ctx, ctx.Actor, identity.MoneyAdmin) {
		return fsm.Nothing{}, identity.ErrForbidden
	}
	k := Of(ctx, ctx.Actor.Tenant, c.User)
	seen := c.SubmittedAt == 0 || c.SubmittedAt == k.SubmittedAt-k.SubmittedAt%store.Time(store.Millisecond)
	_, present := identity.Active(ctx, k.Tenant, k.User)
	withdraws := k.Status == Verified && present && !c.Verify && c.SubmittedAt == 0 && !legacyCannotWithdrawVerification(ctx)
	if k.Status != Pending && !withdraws || !seen {
		return fsm.Nothing{}, ErrNotPending
	}
	if concerned(ctx, k.User) {
		return fsm.Nothing{}, identity.ErrSecondPerson
	}
	k.Until = c.Until
	return fsm.Nothing{}, decide(ctx, &k, c.Verify, c.Reason)
}

// Decision is the input of DecideCase.
type Decision struct {
	Case   store.ID   `cbor:"1,keyasint"`
	Verify bool       `cbor:"2,keyasint,omitempty"`
	Reason string     `cbor:"3,keyasint,omitempty"`           // encrypted
	Until  store.Time `cbor:"4,keyasint,omitempty" since:"2"` // as in Decide
	// Withdraw rejects a verified case, and no other.
	Withdraw bool `cbor:"5,keyasint,omitempty" since:"2"`
}

// DecideCase verifies or rejects an open case, with or without documents. For all but
// the operators of its tenant there is no such case.
var DecideCase = fsm.Command[Decision, Case]{
	Name: "kyc.decide/1", Rejects: fsm.Rejections{ErrNoCase, ErrClosed, ErrState, ErrSamePerson},
	Words: fsm.Words{
		Title:        "KYC decision",
		Act:          "reject KYC inquiry {Case}",
		Group:        "customers",
		VariantField: "Verify",
		Variants:     map[string]fsm.Words{"true": {Act: "approve KYC inquiry {Case}"}},
	},
}

func decideCase(ctx *fsm.Context, c Decision) (Case, error) {
	k, ok := cases.Get(ctx, c.Case)
	if !ok || k.Ongoing || k.periodic() || !identity.Operates(ctx, ctx.Actor, k.Tenant) {
		return Case{}, ErrNoCase
	}
	if c.Withdraw && k.Status != Verified {
		return Case{}, ErrState.With(fsm.Text("status", k.Status.Word()))
	}
	if !c.Withdraw && (k.Status != Created && k.Status != Pending || k.Expired(ctx.Now)) {
		return Case{}, ErrClosed
	}
	k.Reason, k.Until = c.Reason, c.Until // an approval has a reason too
	err := decide(ctx, &k, c.Verify && !c.Withdraw, c.Reason)
	return k, err
}

// decide ends an open case, or rejects a verified one.
func decide(ctx *fsm.Context, k *Case, verify bool, reason string) error {
	if !verify {
		if k.Status == Verified {
			if err := identity.Deactivate(ctx, k.Tenant, k.User); err != nil {
				return err
			}
		}
		k.Reason, k.Until = reason, 0
		identity.Audit(ctx, identity.MoneyTrail, k.User, "kyc_rejected")
		return change(ctx, k, Rejected)
	}
	if other, taken := verifiedAs(ctx, k); taken {
		return ErrSamePerson.With(fsm.Text("ownerId", string(other)))
	}
	identity.Audit(ctx, identity.MoneyTrail, k.User, "kyc_verified")
	return change(ctx, k, Verified)
}
