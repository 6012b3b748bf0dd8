package users

import (
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/member"
	"coffer/http/api"
	"coffer/http/api/secret"
	"coffer/http/virtuoz/auth"
	"coffer/http/virtuoz/wallet"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

type accountRequest struct {
	User store.ID `path:"user_id" validate:"id"`
}

// Managed is an account as staff see it.
type Managed struct {
	auth.User
	Approvals *wire.Approvals `json:"approvals" doc:"While a role waits for another administrator; who asked is not counted"`
}

type accountResponse struct {
	Managed
	Balances []wallet.Balance `json:"balances"`
}

func (a *area) get(c *api.Call, in accountRequest) (out accountResponse, err error) {
	err = c.Read(func(v *store.View) error {
		m, ok := member.Get(v, in.User)
		if !ok {
			return identity.ErrNoUser
		}
		waiting, _ := member.NominationOf(v, in.User)
		out.User = auth.ShowUser(m.At(v, store.TimeOf(c.Time())), a.Personal.In(v).Text)
		out.Approvals, out.Balances = wire.ApprovalsOf(waiting.Approvals(), true), wallet.Balances(v, in.User)
		return nil
	})
	return out, err
}

// Order is what every act on an account has.
type Order struct {
	User   store.ID `path:"user_id" validate:"id"`
	Reason string   `json:"reason" mod:"trim" validate:"required,max=500" doc:"For the audit trail; the user never reads it"`
}

// seal encrypts a reason under its writer's key, so that it outlives an erasure. The key
// returned is the user's, for the answer.
func (a *area) seal(c *api.Call, in Order) (order member.Order, key *secret.Key, err error) {
	err = c.Read(func(v *store.View) error {
		own, err := a.Personal.Find(v, store.ID(c.Actor().ID))
		if err != nil {
			return err
		}
		order = member.Order{User: in.User, Reason: own.Seal(in.Reason)}
		key, err = a.Personal.Find(v, in.User)
		return err
	})
	return order, key, err
}

type roleRequest struct {
	Order
	Role string `json:"role" validate:"required,oneof=customer support editor compliance operator auditor admin"`
}

func (a *area) setRole(c *api.Call, in roleRequest) (Managed, error) {
	order, key, err := a.seal(c, in.Order)
	if err != nil {
		return Managed{}, err
	}
	done, err := member.Appoint.Submit(c, a.Proposer, member.Appointment{Order: order, Role: in.Role})
	return Managed{auth.ShowUser(done.Member, key.Text), wire.ApprovalsOf(done.Approvals, true)}, err
}

type statusRequest struct {
	Order
	Status member.Status `json:"status" validate:"required,oneof=active suspended closed erased"`
}

// AcceptsUnknown lets nothing stand in the way of a suspension.
func (in *statusRequest) AcceptsUnknown([]string) bool { return in.Status == member.Suspended }

func (a *area) setStatus(c *api.Call, in statusRequest) (auth.User, error) {
	order, key, err := a.seal(c, in.Order)
	if err != nil {
		return auth.User{}, err
	}
	m, err := member.ChangeStatus.Submit(c, a.Proposer, member.StatusChange{Order: order, Status: in.Status})
	if m.User.DeletedAt != 0 {
		m.KYC.Note = "" // its key is locked or gone by now
	}
	return auth.ShowUser(m, key.Text), err
}

func (a *area) resetFactor(c *api.Call, in Order) (auth.User, error) {
	order, key, err := a.seal(c, in)
	if err != nil {
		return auth.User{}, err
	}
	m, err := member.RemoveFactor.Submit(c, a.Proposer, order)
	return auth.ShowUser(m, key.Text), err
}
