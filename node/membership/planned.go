package membership

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"coffer/cluster"
	"coffer/fsm"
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

// PromotePlanned is the leader's task that gives the planned members their votes, all together, once each has caught up.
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
	var planned []string
	isRolledBack := false
	err := lead.Read(ctx, fsm.Stale, func(v *store.View) error {
		for _, member := range fsm.PlannedMembers(v) {
			planned = append(planned, member.ID)
			_, raised := fsm.AlarmOf(v, fsm.RolledBack, member.ID)
			isRolledBack = isRolledBack || raised
		}
		return nil
	})
	if err != nil {
		return err
	}
	membership := m.Cluster.Membership()
	voting, waiting, voters := sortPlanned(planned, membership.Members)
	if len(voting) > 0 {
		_, err = fsm.EndPlan.Submit(lead.Caller(ctx), lead, fsm.Voters{Nodes: voting})
		return err
	}
	// An operator has removed a planned node if the number is even. One voter more would then only add a way to fail.
	if len(waiting) < len(planned) || (voters+len(waiting))%2 == 0 || isRolledBack {
		return nil
	}
	_, err = m.Cluster.Promote(ctx, membership.Index, waiting...)
	if errors.Is(err, cluster.ErrNotEligible) || errors.Is(err, cluster.ErrUnsafeChange) || errors.Is(err, cluster.ErrMembershipChanged) {
		return nil // One of them has not caught up yet, and the alarm voter_missing says so.
	}
	if err != nil {
		return fmt.Errorf("promote the planned members: %w", err)
	}
	m.Logger.Info("the planned members vote now", "nodes", waiting)
	return nil
}

// sortPlanned tells the planned members that vote from those that have joined without a vote, and counts all voters.
func sortPlanned(planned []string, members []cluster.Member) (voting, waiting []string, voters int) {
	for _, member := range members {
		if member.Voter {
			voters++
		}
		switch {
		case !slices.Contains(planned, member.ID):
		case member.Voter:
			voting = append(voting, member.ID)
		default:
			waiting = append(waiting, member.ID)
		}
	}
	return voting, waiting, voters
}
