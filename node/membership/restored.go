package membership

import (
	"context"
	"fmt"

	"coffer/fsm"
	"coffer/store"
)

// RemoveFormer removes the members that the state lists, but that a restore or a recovery has left out of the cluster.
func (m *Manager) RemoveFormer(ctx context.Context) error {
	v := m.Latest()
	members := fsm.Members(v)
	v.Close()
	for _, member := range members {
		if member.Removed != 0 || m.inMembership(member.ID) {
			continue
		}
		_, err := fsm.RemoveMember.Submit(fsm.AsNode(ctx, m.Dir.Identity.NodeID), m.Proposer, fsm.Removal{Node: member.ID})
		if err != nil {
			return fmt.Errorf("remove node %s: %w", member.ID, err)
		}
		m.Logger.Warn("a node of the former cluster is removed", "id", member.ID)
	}
	return nil
}

// FinalizeRestored puts the newest version in force in a restored or recovered cluster, whose only member is this node.
// If there is an upgrade to finalize, it first calls before with the old state.
func (m *Manager) FinalizeRestored(ctx context.Context, before func(*store.View) error) error {
	var isFinalized bool
	var own fsm.Member
	err := m.Reader.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		isFinalized = store.VersionOf(v) == fsm.NewestVersion
		if isFinalized {
			return nil
		}
		own, _ = fsm.MemberOf(v, m.Dir.Identity.NodeID)
		return before(v)
	})
	if err != nil || isFinalized {
		return err
	}
	if err := m.announceProgram(ctx, own); err != nil {
		return err
	}
	_, err = fsm.FinalizeUpgrade.Submit(fsm.AsNode(ctx, m.Dir.Identity.NodeID), m.Proposer, fsm.Upgrade{Version: fsm.NewestVersion})
	if err != nil {
		return fmt.Errorf("finalize the upgrade of the restored data: %w", err)
	}
	m.Logger.Info("the upgrade of the restored data is finalized", "version", fsm.NewestVersion)
	return nil
}

// announceProgram records the program of this node, if the state knows the node from before a recovery. It changes nothing
// else in the node's record, so that it cannot look like a rollback.
func (m *Manager) announceProgram(ctx context.Context, own fsm.Member) error {
	if own.ID == "" || own.Removed != 0 {
		return nil
	}
	own.Seen.Newest = fsm.NewestVersion
	own.Seen.Program = m.Program
	_, err := fsm.Announce.Submit(fsm.AsNode(ctx, own.ID), m.Proposer, fsm.Announcement{Node: own.ID, Address: own.Address, Seen: own.Seen})
	if err != nil {
		return fmt.Errorf("record the release of node %s: %w", own.ID, err)
	}
	return nil
}
