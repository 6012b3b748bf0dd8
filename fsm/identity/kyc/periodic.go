package kyc

import (
	"iter"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Step is a state that a periodic case has come into.
type Step struct {
	Status Status     `cbor:"1,keyasint"`
	At     store.Time `cbor:"2,keyasint"`
	By     store.ID   `cbor:"3,keyasint,omitempty"` // nobody when a term ends
	Note   string     `cbor:"4,keyasint,omitempty"` // for the user, encrypted
}

// Stepped is fired when a periodic case has come into another state.
var Stepped = fsm.NewHook[Case]("kyc.stepped")

// ErrState refuses what the state of a periodic case does not allow. Its fact is "status".
var ErrState = fsm.Reject(fsm.Conflict, "kyc_state")

func (k *Case) periodic() bool { return len(k.Steps) > 0 }

// over tells that a new case may follow one in this state.
func (s Status) over() bool { return s == Rejected || s == InfoRequested || s == Lapsed }

func (k *Case) step(ctx *fsm.Context, s Step) error {
	s.At = ctx.Now
	k.Steps = append(slices.Clip(k.Steps), s)
	k.put(ctx, s.Status)
	return Stepped.Fire(ctx, *k)
}

// Application is what a user hands in for a periodic case. Its members are those of Case.
type Application struct {
	FullName  string     `cbor:"1,keyasint"`
	Address   string     `cbor:"2,keyasint"`
	Details   string     `cbor:"3,keyasint"`
	Person    string     `cbor:"4,keyasint"`
	Documents []Document `cbor:"5,keyasint"`
}

// MayApply refuses a user who waits or is verified, and a person who is verified as
// another user. A door asks it before it takes files to the log.
func MayApply(r store.Reader, tenant string, user store.ID, person string, now store.Time) error {
	if s := SummaryOf(r, tenant, user, now).Status; s != None && !s.over() {
		return ErrState.With(fsm.Text("status", s.Word()))
	}
	if other, taken := verifiedAs(r, &Case{Tenant: tenant, Person: person}); taken && other != user {
		return ErrSamePerson
	}
	return nil
}

// Apply begins a periodic case, which is pending. The caller has checked who asks.
func Apply(ctx *fsm.Context, u identity.User, a Application) error {
	if err := MayApply(ctx, u.Tenant, u.ID, a.Person, ctx.Now); err != nil {
		return err
	}
	latest := Of(ctx, u.Tenant, u.ID)
	if err := expire(ctx, &latest); err != nil {
		return err
	}
	k := begin(ctx, u)
	k.FullName, k.Address, k.Details, k.Person = a.FullName, a.Address, a.Details, a.Person
	if err := attach(ctx, &k, a.Documents); err != nil {
		return err
	}
	identity.Audit(ctx, identity.MoneyTrail, u.ID, "kyc_submitted")
	return k.step(ctx, Step{Status: Pending, By: u.ID})
}

// Assess decides a pending periodic case, or rejects a verified one. A verified case
// holds until the time given. The caller has checked who asks.
func Assess(ctx *fsm.Context, k Case, to Status, note string, until store.Time) error {
	from := k.Status.at(k.Until, ctx.Now)
	decides := from == Pending && (to == Verified || to == Rejected || to == InfoRequested)
	withdraws := from == Verified && to == Rejected
	if !k.periodic() || k.LeftAt != 0 || !decides && !withdraws {
		return ErrState.With(fsm.Text("status", from.Word()))
	}
	k.Until = 0
	if to == Verified {
		if _, taken := verifiedAs(ctx, &k); taken {
			return ErrSamePerson
		}
		k.Until = until
	}
	identity.Audit(ctx, identity.MoneyTrail, k.User, "kyc_"+string(to))
	return k.step(ctx, Step{Status: to, By: store.ID(ctx.Actor.ID), Note: note})
}

// Applications visits the latest periodic cases of a tenant in one state, in the order
// in which they were handed in.
func Applications(r store.Reader, tenant string, s Status, after store.Cursor) iter.Seq2[store.Cursor, Case] {
	return queue.Scan(r, store.PairOf(store.Text(tenant), order[s]), after)
}

// AllOf lists the cases that are kept of a tenant's user, newest first.
func AllOf(r store.Reader, tenant string, user store.ID) []Case {
	return slices.DeleteFunc(casesOf(r, user), func(k Case) bool { return k.Tenant != tenant })
}
