package fsm

import "coffer/store"

// Planned marks a member that the cluster's founder or an operator has named in advance, and that is not a voter yet. Its
// join token does not expire, because the machine may be started days after the founder. Removing the member invalidates
// the token.
type Planned struct {
	Token store.ID `cbor:"1,keyasint"` // the keyed hash of the join token, in hexadecimal
	// Key is the fingerprint of the key of the machine that first used the token. Only that machine can retry an
	// interrupted join.
	Key store.ID `cbor:"2,keyasint,omitempty"`
	// Replaces is the member that the leader removes when this one takes its place.
	Replaces string `cbor:"3,keyasint,omitempty" since:"5"`
}

// Founding is the input of PlanMembers.
type Founding struct {
	Founder Admission   `cbor:"1,keyasint"`
	Others  []Admission `cbor:"2,keyasint"` // each with the hash of its token
}

// PlanMembers admits the node that founds a cluster, and plans the other nodes, which will join and then become voters. It
// works only while the cluster has never had a member, so it cannot be used to bypass the approval of a later membership
// change.
var PlanMembers = Command[Founding, Nothing]{
	Name: "system.plan_members/1", Since: 4, System: true, Audited: true, Rejects: Rejections{ErrNotPermitted, ErrMemberExists},
	Words: Words{Act: "found the cluster on the node {Founder.Node}, with the names of its other nodes", Group: "cluster"},
}

// planner is the Member.AdmittedBy of the members that PlanMembers plans, since no operator has admitted them.
const planner = "coffer setup"

func planMembers(ctx *Context, c Founding) (Nothing, error) {
	if ctx.Actor.Kind != Node {
		return Nothing{}, ErrNotPermitted
	}
	if len(Members(ctx)) > 0 {
		return Nothing{}, ErrMemberExists
	}
	for _, other := range c.Others {
		members.Put(ctx, Member{ID: other.Node, Address: other.Address, Admitted: ctx.Now, AdmittedBy: planner, Planned: &Planned{Token: other.Token}})
	}
	members.Put(ctx, Member{ID: c.Founder.Node, Address: c.Founder.Address, Admitted: ctx.Now})
	return Nothing{}, nil
}

// HasToken reports whether a member is planned, and has the token with this hash.
func (m *Member) HasToken(hash store.ID) bool {
	return m.Planned != nil && m.Removed == 0 && hash != "" && m.Planned.Token == hash
}

// admitPlanned admits a planned member, and binds its token to the key of the joining machine. The caller has checked that
// the token is the member's, and that the node has never announced itself.
func admitPlanned(ctx *Context, m Member, c Admission) error {
	isOtherMachine := m.Planned.Key != "" && m.Planned.Key != c.Key
	if c.Key == "" || isOtherMachine {
		return ErrTokenInvalid
	}
	m.Address = c.Address
	m.Planned = &Planned{Token: c.Token, Key: c.Key, Replaces: m.Planned.Replaces}
	members.Put(ctx, m)
	return nil
}

// PlannedMembers returns the planned members that still wait to become voters, whether or not they have joined.
func PlannedMembers(r store.Reader) (waiting []Member) {
	for _, m := range members.Scan(r, store.All{}, nil) {
		if m.Planned != nil && m.Removed == 0 {
			waiting = append(waiting, m)
		}
	}
	return waiting
}

// EndPlan records that the given planned members have become voters, by clearing Member.Planned. From then on, only an
// operator can promote or demote them.
var EndPlan = Command[Voters, Nothing]{
	Name: "system.end_plan/1", Since: 4, System: true, Audited: true, Rejects: Rejections{ErrNotPermitted},
	Words: Words{Act: "note that {Nodes} vote, as planned", Group: "cluster"},
}

func endPlan(ctx *Context, c Voters) (Nothing, error) {
	if ctx.Actor.Kind != Node {
		return Nothing{}, ErrNotPermitted
	}
	for _, id := range c.Nodes {
		m, known := MemberOf(ctx, id)
		if known && m.Planned != nil {
			m.Planned = nil
			members.Put(ctx, m)
		}
	}
	return Nothing{}, nil
}
