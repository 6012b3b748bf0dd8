package fsm

import (
	"strings"
)

// ErrAddressTaken refuses a new node whose cluster address is already that of another member.
var ErrAddressTaken = Reject(Conflict, "address_taken")

// Addition is the input of AddMembers.
type Addition struct {
	Nodes []Admission `cbor:"1,keyasint"` // each with the hash of its token
	// Replaces is the id of the member that is removed when the first of the new nodes takes its place. It may be empty.
	Replaces string `cbor:"2,keyasint,omitempty"`
}

// AddMembers adds planned members to an existing cluster, as PlanMembers does for a new one. The leader later admits them,
// makes them voters and removes the replaced node without any further approval. So under dual control, the approval of this
// command covers all those steps. A planned member that has not joined yet may be planned again, which invalidates its
// earlier token.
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
	if old.Planned != nil && old.Removed == 0 { // It never got its vote, so remove it now, or others would wait for it.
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

// newMembers validates the nodes of the addition, and returns a planned Member for each. It skips nodes that are already
// planned in the same way, so that repeating the command has no effect.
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

// keepsPlan reports whether a node's earlier plan already covers this addition. That is so if the addition replaces no
// member, the same member as the plan, or a member that is already removed.
func (c Addition) keepsPlan(ctx *Context, earlier *Planned) bool {
	return c.Replaces == "" || c.Replaces == earlier.Replaces || Removed(ctx, c.Replaces)
}

// checkBeside checks a new node for conflicts with the other members. It refuses the node if a member that stays in the
// cluster has the same address, or if another node is already planned to replace the same member.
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

// LetDemote authorizes an operator to demote so many voters that only one is left. If the settings require two operators
// for membership changes, it needs the approval of the second. The command itself changes no state. The caller changes
// Raft's membership after it has succeeded.
var LetDemote = Command[Voters, Nothing]{
	Name: "system.let_demote/1", Since: 5, System: true, Rejects: Rejections{ErrNotPermitted},
	Words: Words{RequestTitle: "Demotion of voting nodes", Act: "demote {Nodes}, which leaves one voter", Group: "cluster"},
}

func letDemote(ctx *Context, c Voters) (Nothing, error) {
	if ctx.Actor.Kind != Operator {
		return Nothing{}, ErrNotPermitted
	}
	ctx.NoteChange("cluster", "", "demoted nodes", strings.Join(c.Nodes, ", "))
	return Nothing{}, LetDemote.agreedIfGuarded(ctx, c)
}
