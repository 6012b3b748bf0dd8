package membership

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/http/admin"
	"coffer/node/task"
	"coffer/store"
)

// PlanMembers names the nodes that will join, if this node founds a cluster of coffer setup and has not done so yet.
func (m *Manager) PlanMembers(ctx context.Context) error {
	if len(m.Planned) == 0 || m.Address == "" {
		return nil
	}
	var hasMembers bool
	err := m.Reader.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		hasMembers = len(fsm.Members(v)) > 0
		return nil
	})
	if err != nil || hasMembers {
		return err
	}
	id := m.Dir.Identity.NodeID
	_, err = fsm.PlanMembers.Submit(fsm.AsNode(ctx, id), m.Proposer, fsm.Founding{Founder: fsm.Admission{Node: id, Address: m.Address}, Others: m.Planned})
	return err
}

// Add plans further members for an operator.
func (m *Manager) Add(caller fsm.Caller, wanted admin.Addition) error {
	addition := fsm.Addition{Replaces: wanted.Replaces}
	var ids []string
	for _, n := range wanted.Nodes {
		ids = append(ids, n.ID)
		addition.Nodes = append(addition.Nodes, fsm.Admission{Node: n.ID, Address: n.Address, Token: m.HashOfToken(n.Secret)})
	}
	by := requesterOf(caller)
	_, err := fsm.AddMembers.Submit(by.caller(), m.Proposer, addition)
	m.report(by, "add", ids, err)
	return err
}

// PromotePlanned is the leader's task that gives the planned members their votes once they have caught up, and removes those that they replace.
func (m *Manager) PromotePlanned() task.Task {
	interval := &task.Interval{Length: probeInterval / 2}
	return task.Task{
		Name: "planned members",
		Next: func(r store.Reader, now store.Time) (store.Time, bool) {
			due, _ := interval.Next(r, now)
			return due, len(fsm.PlannedMembers(r)) > 0
		},
		Pass: func(ctx context.Context, lead task.Lead) error {
			interval.Begin()
			ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
			defer cancel()
			return m.promotePlanned(ctx, lead)
		},
	}
}

func (m *Manager) promotePlanned(ctx context.Context, lead task.Lead) error {
	var planned []fsm.Member
	err := lead.Read(ctx, fsm.Stale, func(v *store.View) error {
		planned = fsm.PlannedMembers(v)
		return nil
	})
	if err != nil {
		return err
	}
	membership := m.Cluster.Membership()
	voters := votersOf(membership.Members)
	voting := slices.DeleteFunc(slices.Clone(planned), func(p fsm.Member) bool { return !slices.Contains(voters, p.ID) })
	if len(voting) > 0 {
		return unlessEarly(m.endPlans(ctx, lead, voting))
	}
	isUnfit := func(id string) bool { return !m.inMembership(id) || m.Alarms.IsRaised(fsm.RolledBack, id) }
	for _, group := range promotions(planned, voters) {
		if slices.ContainsFunc(group, isUnfit) {
			continue
		}
		_, err = m.Cluster.Promote(ctx, membership.Index, group...)
		if err == nil {
			m.Logger.Info("the planned members vote now", "nodes", group)
			return nil
		}
		if unlessEarly(err) != nil {
			return fmt.Errorf("promote the planned members: %w", err)
		}
	}
	return nil
}

// unlessEarly drops the error of a change that needs a node to catch up first. The alarm voter_missing tells of that.
func unlessEarly(err error) error {
	if errors.Is(err, cluster.ErrNotEligible) || errors.Is(err, cluster.ErrUnsafeChange) || errors.Is(err, cluster.ErrMembershipChanged) {
		return nil
	}
	return err
}

// promotions lists the planned members that get their votes together. One that replaces another waits for nobody, unless it would be a second voter.
// The rest wait until they make an odd number of voters, because an even one only adds a way to fail.
func promotions(planned []fsm.Member, voters []string) (groups [][]string) {
	var further []string
	for _, p := range planned {
		old := p.Planned.Replaces
		if slices.Contains(voters, old) || old != "" && len(voters) > 1 {
			groups = append(groups, []string{p.ID})
		} else {
			further = append(further, p.ID)
		}
	}
	if len(further) > 0 && (len(voters)+len(further))%2 == 1 {
		groups = append(groups, further)
	}
	return groups
}

// endPlans removes the nodes that some new voters replace, and only then ends their plans, so that the next leader can go on.
func (m *Manager) endPlans(ctx context.Context, lead task.Lead, voting []fsm.Member) error {
	var ids []string
	for _, p := range voting {
		ids = append(ids, p.ID)
		if !m.inMembership(p.Planned.Replaces) {
			continue
		}
		if m.isLastToCertify(ctx, p.Planned.Replaces) {
			return nil // The new voter is about to fetch the authority's key from it.
		}
		_, err := m.Cluster.Remove(ctx, 0, p.Planned.Replaces)
		if err != nil {
			return fmt.Errorf("remove the replaced node: %w", err)
		}
	}
	_, err := fsm.EndPlan.Submit(lead.Caller(ctx), lead, fsm.Voters{Nodes: ids})
	return err
}

func (m *Manager) isLastToCertify(ctx context.Context, id string) bool {
	able := slices.DeleteFunc(slices.Clone(m.AskPeers(ctx)), func(p cluster.Peer) bool { return p.Status == nil || !p.Status.CanCertify })
	return len(able) == 1 && able[0].ID == id
}
