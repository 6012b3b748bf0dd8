package member

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// Order says on whose account staff act, and why.
type Order struct {
	User   store.ID `cbor:"1,keyasint"`
	Reason string   `cbor:"2,keyasint"` // encrypted; the member never reads it
}

var orderRejections = rbac.Rejections.And(identity.ErrNoUser, ErrState)

// subject returns the member to staff with a permission. Nobody acts on their own
// account, and only administrators on that of staff.
func (o Order) subject(ctx *fsm.Context, p *rbac.Permission) (Member, error) {
	if err := p.Require(ctx); err != nil {
		return Member{}, err
	}
	m, ok := Get(ctx, o.User)
	switch {
	case !ok:
		return m, identity.ErrNoUser
	case identity.SamePerson(ctx, o.User, store.ID(ctx.Actor.ID)):
		return m, identity.ErrForbidden
	case m.Staff():
		return m, rbac.ManageUsers.Require(ctx)
	}
	return m, nil
}

func (o Order) audit(ctx *fsm.Context, action string, details ...fsm.Detail) {
	identity.Audit(ctx, identity.AuthTrail, o.User, action, append(details, fsm.Text("reason", o.Reason))...)
}

// conclude notes an order that is carried out. What was asked of the account before is void.
func (o Order) conclude(ctx *fsm.Context, action string, details ...fsm.Detail) {
	nominations.Delete(ctx, o.User)
	o.audit(ctx, action, details...)
}

// StatusChange is the input of ChangeStatus.
type StatusChange struct {
	Order  Order  `cbor:"1,keyasint"`
	Status Status `cbor:"2,keyasint"`
}

// ChangeStatus suspends or resumes an account. Administrators also close and erase one.
var ChangeStatus = fsm.Command[StatusChange, Member]{
	Name: "member.change_status/1", Rejects: orderRejections,
	Words: fsm.Words{Act: "set the status of {user:Order.User} to {words:Status}", Group: "customers"},
}

func changeStatus(ctx *fsm.Context, c StatusChange) (Member, error) {
	needed := rbac.SetStatus
	if c.Status == Closed || c.Status == Erased {
		needed = rbac.ManageUsers
	}
	before, err := c.Order.subject(ctx, needed)
	if err != nil {
		return Member{}, err
	}
	c.Order.conclude(ctx, "status.set", fsm.Text("status", string(c.Status)))
	oust(ctx, before)
	m, err := SetStatus(ctx, before, c.Status)
	if err == nil && c.Status == Closed && identity.Proved(ctx, before.User) {
		outbox.SendMail(ctx, outbox.Mail{
			Tenant: identity.VirtuOZ, User: m.User.ID, Kind: ClosedMail, Facts: []fsm.Detail{fsm.Text("address", before.User.Address)},
		})
	}
	return m, err
}

// ClosedMail is the kind of the last mail to a member. Its one fact is the encrypted
// address, which the account has no more.
const ClosedMail = "account.closed"

// RemoveFactor is ResetFactor by order of staff.
var RemoveFactor = fsm.Command[Order, Member]{
	Name: "member.remove_factor/1", Rejects: orderRejections,
	Words: fsm.Words{Act: "remove the second factor of {user:User}", Group: "access"},
}

func removeFactor(ctx *fsm.Context, o Order) (Member, error) {
	m, err := o.subject(ctx, rbac.ResetMFA)
	if err != nil {
		return Member{}, err
	}
	if m.User.DeletedAt != 0 {
		return Member{}, InState(m.Status)
	}
	o.conclude(ctx, "mfa.reset")
	return ResetFactor(ctx, m)
}
