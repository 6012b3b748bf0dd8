package kyc

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/store"
)

// ErrInProgress refuses a case for a user who has an open one, or is verified.
var ErrInProgress = fsm.Reject(fsm.Conflict, "kyc_in_progress")

// Open is the input of OpenCase.
type Open struct {
	User     store.ID `cbor:"1,keyasint"`
	FullName string   `cbor:"2,keyasint"`
	Details  string   `cbor:"3,keyasint,omitempty"` // see Case
	// Sandbox is the state that the case takes at once in a test installation. Anywhere
	// else it means nothing.
	Sandbox Status `cbor:"4,keyasint,omitempty"`
}

// OpenCase begins a case that waits for a user's documents. Only a tenant's server may.
var OpenCase = fsm.Command[Open, Case]{
	Name: "kyc.open/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted, identity.ErrNoUser, ErrInProgress},
	Words: fsm.Words{Title: "New KYC inquiry", Act: "open a KYC inquiry for {user:User}", Group: "customers"},
}

func openCase(ctx *fsm.Context, c Open) (Case, error) {
	if !identity.IsTenant(ctx) {
		return Case{}, fsm.ErrNotPermitted
	}
	u, ok := identity.Active(ctx, ctx.Actor.Tenant, c.User)
	if !ok {
		return Case{}, identity.ErrNoUser
	}
	latest := Of(ctx, u.Tenant, u.ID)
	if err := expire(ctx, &latest); err != nil {
		return Case{}, err
	}
	if latest.Ongoing || latest.Status != None && latest.Status != Rejected {
		return Case{}, ErrInProgress
	}
	k := begin(ctx, u)
	k.FullName, k.Details, k.ExpiresAt = c.FullName, c.Details, ctx.Now.Add(Lifetime)
	identity.Audit(ctx, identity.MoneyTrail, u.ID, "kyc_opened")
	err := change(ctx, &k, Created)
	if err == nil && settings.Sandbox.Of(ctx) {
		err = simulate(ctx, &k, c.Sandbox)
	}
	return k, err
}

// simulate does what user and operator would do to bring a new case into a state.
func simulate(ctx *fsm.Context, k *Case, to Status) error {
	switch to {
	case Pending:
		return change(ctx, k, Pending)
	case Verified, Rejected:
		return decide(ctx, k, to == Verified, "sandbox")
	}
	return nil
}
