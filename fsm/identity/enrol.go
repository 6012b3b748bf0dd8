package identity

import (
	"coffer/fsm"
	"coffer/store"
)

// Enrolment is the input of EnrolUser. Key has encrypted address and profile.
type Enrolment struct {
	Email   string     `cbor:"1,keyasint"` // keyed hash of the address
	Address string     `cbor:"2,keyasint"`
	Profile string     `cbor:"3,keyasint,omitempty"`
	Key     WrappedKey `cbor:"4,keyasint"`
}

// EnrolUser creates a pending user of the acting tenant. Such a user has no password
// and no session: the tenant acts for them.
var EnrolUser = fsm.Command[Enrolment, User]{
	Name: "identity.enrol/1", Rejects: fsm.Rejections{ErrInvalidKey, ErrEmailTaken},
	Words: fsm.Words{Title: "Registration"},
}

func enrol(ctx *fsm.Context, c Enrolment) (User, error) {
	if !IsTenant(ctx) {
		return User{}, ErrInvalidKey
	}
	if _, taken := ByEmail(ctx, ctx.Actor.Tenant, c.Email); taken {
		return User{}, ErrEmailTaken
	}
	u := User{
		ID: ctx.NewID("usr"), Tenant: ctx.Actor.Tenant, Email: c.Email, Address: c.Address, Profile: c.Profile,
		Status: UserPending, CreatedAt: ctx.Now, UpdatedAt: ctx.Now,
	}
	users.Put(ctx, u)
	Identified(ctx, u.ID)
	addDataKey(ctx, u.ID, c.Key)
	countUser(ctx, &u, 1)
	countStatus(ctx, &u, 1)
	Audit(ctx, AuthTrail, u.ID, "register")
	return u, nil
}

func (u *User) enrolled() bool { return u.Status != "" }

var byEnroller = store.AddUnique(users, "enrolled", func(u *User) (store.Pair[store.Text, store.ID], bool) {
	return store.PairOf(store.Text(u.Tenant), u.ID), u.enrolled()
})

// Enrolled returns a user whom a tenant has enrolled. One of another tenant takes no
// longer than nobody: the row is never read.
func Enrolled(r store.Reader, tenant string, id store.ID) (User, bool) {
	return byEnroller.Get(r, store.PairOf(store.Text(tenant), id))
}

// Rejections of a tenant that acts for a user. ErrNotActive names the status.
var (
	ErrForeignUser = fsm.Reject(fsm.Forbidden, "user_of_another_tenant")
	ErrNotActive   = fsm.Reject(fsm.Forbidden, "user_not_active")
)

// AuthorizeEnrolled checks that a tenant may act for a user at a time: its key holds, and
// the user is its own and active.
func AuthorizeEnrolled(r store.Reader, who fsm.Actor, now store.Time) error {
	if k, holds := KeyOf(r, keyBehind(who), now); !holds || k.Owner != "" {
		return ErrInvalidKey
	}
	u, own := Active(r, who.Tenant, store.ID(who.ID))
	switch {
	case !own || !u.enrolled():
		return ErrForeignUser
	case u.Status != UserActive:
		return ErrNotActive.With(fsm.Text("status", string(u.Status)))
	}
	return nil
}

// keyBehind is the key that acts for a user, as an actor of its own.
func keyBehind(who fsm.Actor) fsm.Actor {
	return fsm.Actor{Kind: fsm.Key, ID: who.Key, Session: who.Session, Tenant: who.Tenant}
}
