package kyc

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/file"
	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/store"
)

// MaxCases is how many cases of a user are kept. The oldest makes room for a new one.
const MaxCases = 10

// Event is the kind of event that says that a case has come into this state. Its facts
// are "case" and "status".
func (s Status) Event() string { return "kyc." + string(s) }

// casesOf lists the cases of a user, newest first.
func casesOf(r store.Reader, user store.ID) []Case {
	all, _ := store.Collect(byUser.Scan(r, user, nil), MaxCases)
	return all
}

// begin makes a case that takes the place of a user's latest. The caller stores it with change.
func begin(ctx *fsm.Context, u identity.User) Case {
	for i, earlier := range casesOf(ctx, u.ID) {
		switch i {
		case 0:
			earlier.Replaced, earlier.Person = true, ""
			cases.Put(ctx, earlier)
		case MaxCases - 1:
			drop(ctx, earlier)
		}
	}
	return Case{ID: ctx.NewID("inq"), Tenant: u.Tenant, Platform: identity.PlatformOf(ctx, u.Tenant), User: u.ID, CreatedAt: ctx.Now}
}

// put stores a user's latest case in a new state.
func (k *Case) put(ctx *fsm.Context, to Status) {
	k.Status = to
	switch to {
	case Pending:
		k.SubmittedAt = ctx.Now
	case Verified:
		k.VerifiedAt = ctx.Now
	case Rejected:
		k.RejectedAt = ctx.Now
	}
	before, _ := cases.Get(ctx, k.ID)
	cases.Put(ctx, *k)
	if k.FullName != before.FullName || k.Number != before.Number || k.Details != before.Details || !slices.Equal(k.Documents, before.Documents) {
		identity.Identified(ctx, k.User)
	}
	standings.Put(ctx, standing{User: k.User, Tenant: k.Tenant, Case: k.ID, Status: to, Until: k.Until})
}

// change stores a user's latest case in a new state, and tells of it.
func change(ctx *fsm.Context, k *Case, to Status) error {
	k.put(ctx, to)
	outbox.Emit(ctx, outbox.Event{
		Kind: to.Event(), Users: []store.ID{k.User},
		Facts: []fsm.Detail{fsm.Text("case", string(k.ID)), fsm.Text("status", string(to))},
	})
	if k.ExpiresAt == 0 && to != Pending { // else the server that opened the case tells its user
		outbox.Notify(ctx, outbox.Notice{User: k.User, Kind: "kyc_" + string(to)})
	}
	if to == Verified {
		return identity.Activate(ctx, k.Tenant, k.User)
	}
	return nil
}

func drop(ctx *fsm.Context, k Case) {
	for _, d := range k.Documents {
		file.Discard(ctx, d.File)
	}
	cases.Delete(ctx, k.ID)
}

// userLeaves removes the cases of somebody who leaves. Who was verified, or has a periodic
// case, is kept, encrypted, and may come back under another account.
func userLeaves(ctx *fsm.Context, user store.ID) error {
	all := casesOf(ctx, user)
	if len(all) == 0 {
		return nil
	}
	if latest := all[0]; slices.ContainsFunc(all, func(k Case) bool { return k.VerifiedAt != 0 }) || latest.periodic() {
		if latest.VerifiedAt == 0 && !latest.Status.over() && !latest.periodic() { // it has followed a withdrawal
			latest.put(ctx, Rejected)
		}
		if latest.Ongoing || latest.periodic() || latest.Until != 0 {
			latest.LeftAt = ctx.Now
			release(ctx, user)
		}
		latest.Person = ""
		cases.Put(ctx, latest)
		identity.Retain(ctx, user)
		return nil
	}
	for _, k := range all {
		drop(ctx, k)
	}
	standings.Delete(ctx, user)
	return nil
}
