// Package member is the accounts of VirtuOZ: users of identity with one role, a status and
// sessions that run out. Whatever changes one, here or at the admin socket, is recorded.
//
//	active <-> suspended;  both -> closed -> erased
package member

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// Status is how an account stands.
type Status string

// The states of an account.
const (
	Active    Status = "active"
	Suspended Status = "suspended" // keeps everything and lets nobody in
	Closed    Status = "closed"    // its address is free again
	Erased    Status = "erased"    // its data key is destroyed
)

// Member is a user with all that their account shows.
type Member struct {
	User        identity.User `cbor:"1,keyasint"`
	Role        string        `cbor:"2,keyasint"`
	Status      Status        `cbor:"3,keyasint"`
	Locale      string        `cbor:"4,keyasint,omitempty"`
	MFA         bool          `cbor:"5,keyasint,omitempty"`
	BarredUntil store.Time    `cbor:"6,keyasint,omitempty"` // no money leaves before, see ResetFactor
	KYC         kyc.Summary   `cbor:"7,keyasint"`           // see At
}

// Staff tells that the member is no customer.
func (m Member) Staff() bool { return m.Role != rbac.Customer }

// At adds how far identification has come at a time. Results of commands have it already.
func (m Member) At(r store.Reader, now store.Time) Member {
	m.KYC = kyc.SummaryOf(r, identity.VirtuOZ, m.User.ID, now)
	return m
}

// account is what identity does not know of a member.
type account struct {
	User        store.ID   `cbor:"1,keyasint"`
	CreatedAt   store.Time `cbor:"2,keyasint"`
	Role        string     `cbor:"3,keyasint"` // as last recorded; a change of settings shows at the next login
	Status      Status     `cbor:"4,keyasint"`
	Locale      string     `cbor:"5,keyasint,omitempty"`
	BarredUntil store.Time `cbor:"6,keyasint,omitempty"`
	AloneFrom   store.Time `cbor:"7,keyasint,omitempty"` // gives no role alone before, see oust
}

type listKey = store.Pair[store.Text, store.Newest]

var (
	accounts = store.NewTable("member.accounts", func(a *account) store.ID { return a.User })
	byAge    = store.AddIndex(accounts, "age", func(a *account) (store.Newest, bool) { return store.Newest(a.CreatedAt), true })
	byRole   = store.AddIndex(accounts, "role", func(a *account) (listKey, bool) {
		return store.PairOf(store.Text(a.Role), store.Newest(a.CreatedAt)), true
	})
	byStatus = store.AddIndex(accounts, "status", func(a *account) (listKey, bool) {
		return store.PairOf(store.Text(a.Status), store.Newest(a.CreatedAt)), true
	})
)

func (a *account) member(r store.Reader) Member {
	u, _ := identity.Get(r, identity.VirtuOZ, a.User)
	f, _ := identity.FactorOf(r, a.User)
	m := Member{User: u, Role: a.Role, Status: a.Status, Locale: a.Locale, MFA: f.Since != 0, BarredUntil: a.BarredUntil}
	if u.DeletedAt == 0 {
		m.Role = rbac.RoleOf(r, u)
	}
	return m
}

// Get returns a member in any status.
func Get(r store.Reader, id store.ID) (Member, bool) {
	a, ok := accounts.Get(r, id)
	if !ok {
		return Member{}, false
	}
	return a.member(r), true
}

// ByEmail returns the member whose address has a keyed hash, confirmed or not.
func ByEmail(r store.Reader, hash string) (Member, bool) {
	u, _ := identity.ByEmail(r, identity.VirtuOZ, hash)
	return Get(r, u.ID)
}

// ActiveCustomer returns a member who is one.
func ActiveCustomer(r store.Reader, id store.ID) (Member, bool) {
	m, _ := Get(r, id)
	return m, m.Status == Active && !m.Staff()
}

// Barred tells that no money may leave an account now, see ResetFactor.
func Barred(r store.Reader, id store.ID, now store.Time) bool {
	a, _ := accounts.Get(r, id)
	return a.BarredUntil > now
}

// Acting returns the member behind an actor whose session has been checked.
func Acting(r store.Reader, who fsm.Actor) Member {
	m, _ := Get(r, store.ID(who.ID))
	return m
}

// current is a member as the result of a command shows them.
func current(ctx *fsm.Context, id store.ID) Member {
	m, _ := Get(ctx, id)
	return m.At(ctx, ctx.Now)
}

// All visits the members in any status, newest first.
func All(r store.Reader, after store.Cursor) iter.Seq2[store.Cursor, Member] {
	return members(r, byAge.Scan(r, store.All{}, after))
}

// WithRole visits those whose last recorded role is this one.
func WithRole(r store.Reader, role string, after store.Cursor) iter.Seq2[store.Cursor, Member] {
	return members(r, byRole.Scan(r, store.Text(role), after))
}

// WithStatus visits those in a status.
func WithStatus(r store.Reader, s Status, after store.Cursor) iter.Seq2[store.Cursor, Member] {
	return members(r, byStatus.Scan(r, store.Text(s), after))
}

func members(r store.Reader, rows iter.Seq2[store.Cursor, account]) iter.Seq2[store.Cursor, Member] {
	return func(yield func(store.Cursor, Member) bool) {
		for at, a := range rows {
			if !yield(at, a.member(r)) {
				return
			}
		}
	}
}
