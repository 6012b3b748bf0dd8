package membership

import (
	"context"
	"time"

	"coffer/fsm"
)

// AnnounceAddress tells the cluster under which address this node is reached, whenever the cluster has another one.
// It goes on until the context ends, because a copy may have taken the address while this node was stopped.
func (m *Manager) AnnounceAddress(ctx context.Context) {
	const longest = 10 * time.Second
	own, told := m.Address, ""
	for wait := time.Second; ctx.Err() == nil; wait = min(2*wait, longest) {
		old, moved := m.outdatedAddress(own)
		if !moved {
			wait = time.Second
		} else if err := m.Cluster.ChangeAddress(ctx, own); err == nil {
			m.Logger.Info("the address of this node has changed", "old", old, "new", own)
		} else if text := err.Error(); text != told && ctx.Err() == nil {
			told = text
			m.Logger.Warn("the cluster keeps the old address of this node", "old", old, "new", own, "err", err)
		}
		select {
		case <-time.After(wait):
		case <-ctx.Done():
		}
	}
}

// outdatedAddress is the address that the cluster has of this node, if it is another
// one and the node belongs to the cluster.
func (m *Manager) outdatedAddress(own string) (old string, moved bool) {
	v := m.Latest()
	defer v.Close()
	if fsm.Removed(v, m.Dir.Identity.NodeID) {
		return "", false
	}
	for _, member := range m.Cluster.Membership().Members {
		if member.ID == m.Dir.Identity.NodeID {
			return member.Address, member.Address != own
		}
	}
	return "", false
}
