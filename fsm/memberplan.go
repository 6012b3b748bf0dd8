package fsm

import "coffer/store"

// Planned marks a member that the founder of a cluster or an operator has named, until it has its vote. Its token does not
// expire, because the machine may be started days after the founder. Removing the member ends the token.
type Planned struct {
	Token store.ID `cbor:"1,keyasint"` // the keyed hash, in hexadecimal
	// Key is the fingerprint of the key with which the token was first used. Only that machine can repeat a join that broke off.
	Key store.ID `cbor:"2,keyasint,omitempty"`
	// Replaces is the member that the leader removes when this one takes its place.
	Replaces string `cbor:"3,keyasint,omitempty" since:"5"`
}

// Founding is the input of PlanMembers.
type Founding struct {
	Founder Admission   `cbor:"1,keyasint"`
	Others  []Admission `cbor:"2,keyasint"` // each with the hash of its token
}

// PlanMembers admits the founder of a cluster, and names the nodes that will join it and then vote. It works only
// while the cluster has never had a member, so it is no way around the approval of a later change.
var PlanMembers = Command[Founding, Nothing]{
	Name: "system.plan_members/1", Since: 4, System: true, Audited: true, Rejects: Rejections{ErrNotPermitted, ErrMemberExists},
	Words: Words{Act: "found the cluster on the node {Founder.Node}, with the names of its other nodes", Group: "cluster"},
}

// planner stands in the place of the operator who has admitted a member.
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

// admitPlanned lets a planned member in that has brought its token and has never been heard of.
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

// PlannedMembers lists those that still wait for the vote that is planned for them.
func PlannedMembers(r store.Reader) (waiting []Member) {
	for _, m := range members.Scan(r, store.All{}, nil) {
		if m.Planned != nil && m.Removed == 0 {
			waiting = append(waiting, m)
		}
	}
	return waiting
}

// EndPlan notes that planned members vote. From then on only an operator changes their vote.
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
