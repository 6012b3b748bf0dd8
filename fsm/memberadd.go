package fsm

import (
	"strings"
)

// ErrAddressTaken refuses a node whose cluster port would be that of another member.
var ErrAddressTaken = Reject(Conflict, "address_taken")

// Addition is the input of AddMembers.
type Addition struct {
	Nodes []Admission `cbor:"1,keyasint"` // each with the hash of its token
	// Replaces is the member that leaves when the first of the nodes takes its place.
	Replaces string `cbor:"2,keyasint,omitempty"`
}

// AddMembers plans further members, as PlanMembers does for a founder. The leader admits them, gives them their votes
// and removes the replaced node without asking again, so dual control decides on all of that here.
// A planned member that has not joined yet may be planned anew, which ends its earlier token.
var AddMembers = Command[Addition, Nothing]{
	Name: "system.add_members/1", Since: 5, System: true,
	Rejects: Rejections{ErrNotPermitted, ErrMemberExists, ErrMemberRemoved, ErrMemberUnknown, ErrAddressTaken},
	Words:   Words{RequestTitle: "New nodes", Act: "add nodes to the cluster, with votes", Group: "cluster"},
}

func addMembers(ctx *Context, c Addition) (Nothing, error) {
	if ctx.Actor.Kind != Operator {
		return Nothing{}, ErrNotPermitted
	}
	old, known := MemberOf(ctx, c.Replaces)
	if c.Replaces != "" && !known {
		return Nothing{}, ErrMemberUnknown.With(Text("name", c.Replaces))
	}
	added, err := c.newMembers(ctx)
	if err != nil || len(added) == 0 {
		return Nothing{}, err
	}
	err = AddMembers.Agreed(ctx, c)
	if err != nil {
		return Nothing{}, err
	}
	added[0].Planned.Replaces = c.Replaces
	if old.Planned != nil && old.Removed == 0 { // It has no vote to hand over, and the others must not wait for it.
		added[0].Planned.Replaces = old.Planned.Replaces
		old.Removed = ctx.Now
		old.RemovedBy = Signature(ctx.Actor)
		members.Put(ctx, old)
	}
	for _, m := range added {
		members.Put(ctx, m)
	}
	return Nothing{}, nil
}

// newMembers leaves out the nodes that are planned in the same way already, so that the command may be repeated.
func (c Addition) newMembers(ctx *Context) (added []Member, err error) {
	for _, n := range c.Nodes {
		before, known := MemberOf(ctx, n.Node)
		isPlanned := before.HasToken(n.Token)
		switch {
		case isPlanned && c.keepsPlan(ctx, before.Planned):
			continue
		case isPlanned && !before.IsExpected():
			advice := "has joined without replacing " + c.Replaces + ". To give it that place, run: coffer cluster remove " + c.Replaces
			return nil, ErrMemberExists.With(Text("name", n.Node), Text("reason", advice))
		case n.Node == c.Replaces && before.Removed == 0:
			return nil, ErrMemberExists.With(Text("name", n.Node), Text("reason", "is the old node, and the new one needs another name"))
		case before.Removed != 0:
			return nil, ErrMemberRemoved.With(Text("name", n.Node))
		case known && !before.IsExpected():
			return nil, ErrMemberExists.With(Text("name", n.Node))
		}
		err = c.checkBeside(n, append(Members(ctx), added...))
		if err != nil {
			return nil, err
		}
		added = append(added, Member{
			ID: n.Node, Address: n.Address, Admitted: ctx.Now, AdmittedBy: Signature(ctx.Actor), MayVote: true, Planned: &Planned{Token: n.Token},
		})
	}
	return added, nil
}

// keepsPlan reports whether the addition asks for no removal that an earlier plan lacks.
func (c Addition) keepsPlan(ctx *Context, earlier *Planned) bool {
	return c.Replaces == "" || c.Replaces == earlier.Replaces || Removed(ctx, c.Replaces)
}

// checkBeside refuses a node that wants the address of a member that stays, or a place that another node is to take.
func (c Addition) checkBeside(n Admission, others []Member) error {
	for _, other := range others {
		switch {
		case other.Removed != 0 || other.ID == n.Node || other.ID == c.Replaces:
		case other.Address == n.Address:
			return ErrAddressTaken.With(Text("name", other.ID))
		case c.Replaces != "" && other.Planned != nil && other.Planned.Replaces == c.Replaces:
			return ErrMemberExists.With(Text("name", other.ID), Text("reason", "is to replace "+c.Replaces))
		}
	}
	return nil
}

// IsExpected reports whether a member is planned, and no machine has used its token yet.
func (m *Member) IsExpected() bool {
	return m.Planned != nil && m.Planned.Key == "" && m.Removed == 0
}

// LetDemote lets an operator take so many votes away that one voter is left, where that takes two operators.
// It changes nothing. Raft's membership changes afterwards.
var LetDemote = Command[Voters, Nothing]{
	Name: "system.let_demote/1", Since: 5, System: true, Rejects: Rejections{ErrNotPermitted},
	Words: Words{RequestTitle: "Demotion of voters", Act: "demote {Nodes}, which leaves one voter", Group: "cluster"},
}

func letDemote(ctx *Context, c Voters) (Nothing, error) {
	if ctx.Actor.Kind != Operator {
		return Nothing{}, ErrNotPermitted
	}
	ctx.NoteChange("cluster", "", "demoted nodes", strings.Join(c.Nodes, ", "))
	return Nothing{}, LetDemote.agreedIfGuarded(ctx, c)
}
