package member

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// Hooks by which later domains follow a customer, in the same batch.
var (
	// Registered tells of a new member, staff too: they may become customers.
	Registered = fsm.NewHook[store.ID]("member.registered")
	// Leaving asks whether one may become staff or be closed. Listeners write nothing, and
	// answer ErrState while there is money or open business.
	Leaving = fsm.NewHook[store.ID]("member.leaving")
	// Left follows when none of them has refused. Its listeners cannot.
	Left = fsm.NewHook[store.ID]("member.left")
)

// ErrState refuses what the present state does not allow.
var ErrState = fsm.Reject(fsm.Conflict, "invalid_state")

// InState is ErrState with the status that stands in the way.
func InState[S ~string](status S) *fsm.Rejection {
	return ErrState.With(fsm.Text("status", string(status)))
}

func (m Member) refuse(reason string) error {
	return InState(m.Status).With(fsm.Text("reason", reason))
}

// MayTake refuses a role that a member cannot get now. It writes nothing.
func MayTake(ctx *fsm.Context, m Member, role string) error {
	switch {
	case m.User.DeletedAt != 0:
		return InState(m.Status)
	case m.User.Person() != "":
		return m.refuse("the role follows the groups at the identity provider")
	case role == rbac.Customer || m.Staff():
		return nil
	case m.User.VerifiedAt == 0:
		return m.refuse("the e-mail is not confirmed")
	}
	return Leaving.Fire(ctx, m.User.ID)
}

// SetRole gives a member one role and ends their sessions. The caller has checked who asks.
func SetRole(ctx *fsm.Context, m Member, role string) (Member, error) {
	if err := MayTake(ctx, m, role); err != nil {
		return Member{}, err
	}
	granted := role
	if role == rbac.Customer {
		granted = ""
	}
	identity.GrantOnly(ctx, m.User.ID, granted)
	if rbac.RoleOf(ctx, m.User) != role {
		return Member{}, m.refuse("VIRTUOZ_ADMIN_EMAILS names the e-mail")
	}
	err := followRole(ctx, m.User.ID)
	identity.RevokeAll(ctx, m.User.ID, "")
	return current(ctx, m.User.ID), err
}

// SetStatus takes a member to another status. The caller has checked who asks.
func SetStatus(ctx *fsm.Context, m Member, to Status) (_ Member, err error) {
	switch {
	case m.Status == Active && to == Suspended, m.Status == Suspended && to == Active:
		_, err = identity.SetSuspended(ctx, m.User, to == Suspended)
	case m.User.DeletedAt == 0 && to == Closed:
		err = closeAccount(ctx, m)
	case m.Status == Closed && to == Erased:
		err = erase(ctx, m)
	default:
		err = InState(m.Status)
	}
	return current(ctx, m.User.ID), err
}

func closeAccount(ctx *fsm.Context, m Member) error {
	if err := Leaving.Fire(ctx, m.User.ID); err != nil { // staff too: see followRole
		return err
	}
	identity.Retain(ctx, m.User.ID)
	return cmp.Or(Left.Fire(ctx, m.User.ID), identity.Remove(ctx, m.User))
}

func erase(ctx *fsm.Context, m Member) error {
	key, _ := identity.DataKeyOf(ctx, m.User.ID)
	if kyc.StatusOf(ctx, identity.VirtuOZ, m.User.ID) != kyc.None && ctx.Now < key.DestroyAt {
		return m.refuse("the KYC data must be kept longer")
	}
	return identity.Erase(ctx, m.User.ID)
}

// ResetFactor takes a lost second factor from a member and ends their sessions. Whoever has
// talked staff into it gets no money out for a day. The caller has checked who asks.
func ResetFactor(ctx *fsm.Context, m Member) (Member, error) {
	identity.ForgetFactor(ctx, m.User.ID)
	bar(ctx, m.User.ID)
	return current(ctx, m.User.ID), nil
}

func bar(ctx *fsm.Context, user store.ID) {
	a, _ := accounts.Get(ctx, user)
	a.BarredUntil = ctx.Now.Add(store.Day)
	accounts.Put(ctx, a)
	identity.RevokeAll(ctx, user, "")
}
