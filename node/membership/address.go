package membership

import (
	"context"
	"time"

	"coffer/fsm"
)

// AnnounceAddress tells the cluster under which address this node is reached, if that has
// changed. It repeats that until it is known, or the node was removed.
func (m *Manager) AnnounceAddress(ctx context.Context) {
	const longest = 30 * time.Second
	own, told := m.Address, ""
	for wait := time.Second; ; wait = min(2*wait, longest) {
		old, moved := m.outdatedAddress(own)
		if !moved {
			return
		}
		err := m.Cluster.ChangeAddress(ctx, own)
		if err == nil {
			m.Logger.Info("the address of this node has changed", "old", old, "new", own)
			return
		}
		if text := err.Error(); text != told && ctx.Err() == nil {
			told = text
			m.Logger.Warn("the cluster keeps the old address of this node", "old", old, "new", own, "err", err)
		}
		select {
		case <-time.After(wait):
		case <-ctx.Done():
			return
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
