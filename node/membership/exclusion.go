package membership

import (
	"context"
	"crypto/hmac"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/http/admin"
	"coffer/ledgerchain"
)

// ExclusionWatch watches whether the cluster has gone on without this node: by removing it, or by the recovery of another node.
// Those members refuse all other calls, so it asks each one that is silent. Any goroutine may use it.
type ExclusionWatch struct {
	ClusterID, NodeID string
	Salt              *ledgerchain.Salt
	Epoch             func() uint32
	Silent            func() []cluster.Member
	Ask               func(context.Context, cluster.Member) (cluster.MembershipReport, error)
	// Supersede raises the alarm that stops the writes of this node's cluster for good. It is repeated, since it needs a leader.
	Supersede func(ctx context.Context, reason string) error
	Logger    *slog.Logger

	isRemoved atomic.Bool
	survivor  atomic.Pointer[string]
}

// ProveEpoch returns this node's epoch, and a proof that only a holder of the salt can make.
// A join token gets a certificate, and must not be enough to stop a bank.
func (s *ExclusionWatch) ProveEpoch() (epoch uint64, proof []byte) {
	epoch = uint64(s.Epoch())
	return epoch, s.proofOf(s.NodeID, epoch)
}

func (s *ExclusionWatch) proofOf(nodeID string, epoch uint64) []byte {
	sum := s.Salt.BodyHash(fmt.Appendf(nil, "coffer epoch\n%s\n%s\n%d", s.ClusterID, nodeID, epoch))
	return sum[:]
}

// IsRemoved reports whether a voter has said that this node was removed. That stops nothing, and is only shown to operators.
func (s *ExclusionWatch) IsRemoved() bool { return s.isRemoved.Load() }

// Survivor returns the member that has proven that it was recovered without this node, or nothing.
func (s *ExclusionWatch) Survivor() string {
	id := s.survivor.Load()
	if id == nil {
		return ""
	}
	return *id
}

// Watch asks at once, which is before an election can end, and then every second until the context ends.
func (s *ExclusionWatch) Watch(ctx context.Context) {
	ticker := time.NewTicker(probeInterval)
	defer ticker.Stop()
	for ctx.Err() == nil {
		s.Look(ctx)
		_ = s.StopIfLeftBehind(ctx) // Without a leader nothing is written anyway.
		select {
		case <-ticker.C:
		case <-ctx.Done():
		}
	}
}

// Look asks the silent members once.
func (s *ExclusionWatch) Look(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, PeersLimit)
	defer cancel()
	var asking sync.WaitGroup
	for _, m := range s.Silent() {
		asking.Go(func() { s.hear(ctx, m) })
	}
	asking.Wait()
}

func (s *ExclusionWatch) hear(ctx context.Context, m cluster.Member) {
	told, err := s.Ask(ctx, m)
	if err != nil || told.IsMember || !hmac.Equal(told.Proof, s.proofOf(m.ID, told.Epoch)) {
		return
	}
	if told.Epoch > uint64(s.Epoch()) && s.survivor.CompareAndSwap(nil, &m.ID) {
		s.Logger.Error("another node was recovered without this one, which takes no writes any more", "node", m.ID, "epoch", told.Epoch)
	}
	if told.IsRemoved && m.Voter && !s.isRemoved.Swap(true) {
		s.Logger.Error("this node was removed from its cluster: stop it", "says", m.ID)
	}
}

// StopIfLeftBehind supersedes this node's cluster if there is a Survivor.
func (s *ExclusionWatch) StopIfLeftBehind(ctx context.Context) error {
	if s.Survivor() == "" {
		return nil
	}
	return s.Supersede(ctx, "node "+s.Survivor()+" was made a new cluster with coffer recover, so the nodes that it left out have permanently stopped accepting writes and making outgoing calls")
}

// Silent returns the other members that have not answered the last question, and all of them before the first one.
// It leaves out those that were removed, whose word counts for nothing.
func (m *Manager) Silent() []cluster.Member {
	known := m.LastKnown()
	members := m.Cluster.Membership().Members
	v := m.Latest()
	defer v.Close()
	return slices.DeleteFunc(members, func(member cluster.Member) bool {
		hasAnswered := slices.ContainsFunc(known, func(k admin.Member) bool { return k.ID == member.ID && k.Reachable })
		return hasAnswered || member.ID == m.Dir.Identity.NodeID || fsm.Removed(v, member.ID)
	})
}
