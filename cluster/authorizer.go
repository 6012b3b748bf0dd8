package cluster

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// confirmLimit is how long members may take to say whether they know a node.
const confirmLimit = 2 * time.Second

var (
	errRemoved   = errors.New("it was removed")
	errNotMember = errors.New("it is no member of the cluster")
	errNotVoter  = errors.New("it has no vote, so it cannot lead")
)

// standing is what a node is in a membership. Its numbers travel between nodes.
type standing uint64

const (
	isNobody standing = iota
	isMember
	isVoter // it may lead, and ask for votes
)

// standingOf finds a node in a membership.
func standingOf(servers []raft.Server, id string) standing {
	for _, s := range servers {
		switch {
		case string(s.ID) != id:
		case s.Suffrage == raft.Voter:
			return isVoter
		default:
			return isMember
		}
	}
	return isNobody
}

// peerAuthorizer decides with whom the port talks: a certificate alone proves a name, not a membership.
//
// A node is known if raft's newest configuration has it or the machine says that it was admitted, and never once it was
// removed. A node that its own state does not know, because it has just joined and replays the past, cannot judge anybody
// and takes every certificate. A node that is a member but behind may meet a member that it has not heard of, even as its
// leader. It then asks the members in its configuration, and one that has the other node in its own is enough: it is not
// worse to believe a member about a member than about the log. If all of them are gone, it hears nothing until one of them
// is back or it joins again under another id.
//
// Raft obeys whoever names a higher term. So its calls are taken from voters only, and members vouch for a vote as they do
// for a membership.
type peerAuthorizer struct {
	cluster *Cluster
	asking  chan struct{} // holds one while members are asked: an unknown node costs one question at a time

	mu        sync.Mutex
	confirmed map[string]standing  // for whom members have spoken, until the own configuration says as much
	refusedAt map[string]time.Time // of each removed node that has called
}

func newPeerAuthorizer(c *Cluster) *peerAuthorizer {
	return &peerAuthorizer{cluster: c, asking: make(chan struct{}, 1), confirmed: map[string]standing{}, refusedAt: map[string]time.Time{}}
}

func (a *peerAuthorizer) removed(id string) bool { return a.cluster.cfg.Removed(id) }

// check says why the node does not talk with another that must have a standing, as far as it can tell by itself. Before
// raft runs nobody is served, and nobody is refused.
func (a *peerAuthorizer) check(id string, wanted standing) error {
	if wanted == isNobody {
		return nil
	}
	if a.removed(id) {
		return errRemoved
	}
	if a.cluster.instance.Load() == nil {
		return nil
	}
	servers := a.cluster.servers()
	if standingOf(servers, string(a.cluster.id)) == isNobody {
		wanted = isMember // a membership from before this node joined says nothing of today's votes
	}
	found := standingOf(servers, id)
	if found == isNobody && a.cluster.cfg.Admitted(id) {
		found = isMember
	}
	if found >= wanted || a.selfUnknown(servers) {
		return nil
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	switch {
	case a.confirmed[id] >= wanted:
		return nil
	case found == isMember:
		return errNotVoter
	}
	return errNotMember
}

// selfUnknown says that this node's own state does not know it yet.
func (a *peerAuthorizer) selfUnknown(servers []raft.Server) bool {
	own := string(a.cluster.id)
	return standingOf(servers, own) == isNobody && !a.cluster.cfg.Admitted(own) && !a.removed(own)
}

// authorize is check, but asks other members about a node that is not known.
func (a *peerAuthorizer) authorize(ctx context.Context, id string, wanted standing) error {
	err := a.check(id, wanted)
	if err == nil {
		return nil
	}
	if errors.Is(err, errRemoved) {
		a.mu.Lock()
		defer a.mu.Unlock()
		a.refusedAt[id] = time.Now()
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, confirmLimit)
	defer cancel()
	select {
	case a.asking <- struct{}{}:
		defer func() { <-a.asking }()
	case <-ctx.Done():
		return err
	}
	if a.check(id, wanted) == nil { // asked meanwhile
		return nil
	}
	if !a.askMembers(ctx, id, wanted) {
		return err
	}
	a.cluster.logger.Info("a member confirmed a node that this one does not know yet", "node", id)
	a.mu.Lock()
	a.confirmed[id] = wanted
	a.mu.Unlock()
	return a.check(id, wanted) // it may have been removed meanwhile
}

// askMembers returns as soon as one member confirms a node, or when all have declined.
func (a *peerAuthorizer) askMembers(ctx context.Context, id string, wanted standing) bool {
	c := a.cluster
	members := slices.DeleteFunc(c.servers(), func(s raft.Server) bool {
		return s.ID == c.id || a.removed(string(s.ID)) || wanted == isVoter && s.Suffrage != raft.Voter
	})
	words := make(chan bool, len(members))
	for _, m := range members {
		go func() {
			f, err := c.callers.call(ctx, peerLane{string(m.ID), string(m.Address), laneQuick}, askMember, []byte(id))
			if err != nil {
				words <- false
				return
			}
			known, err := bodyNumber(f)
			words <- err == nil && standing(known) >= wanted
		}()
	}
	for range members {
		select {
		case known := <-words:
			if known {
				return true
			}
		case <-ctx.Done():
			return false
		}
	}
	return false
}

// forgetConfirmed forgets words that are not needed any more: from now on the own configuration decides.
func (a *peerAuthorizer) forgetConfirmed() {
	if a.cluster.instance.Load() == nil {
		return
	}
	servers := a.cluster.servers()
	a.mu.Lock()
	defer a.mu.Unlock()
	for id, confirmed := range a.confirmed {
		if standingOf(servers, id) >= confirmed {
			delete(a.confirmed, id)
		}
	}
}

// confirmMember answers askMember. Only a node that is a member itself speaks for another, and only by raft's configuration.
func (c *Cluster) confirmMember(id string) standing {
	servers := c.servers()
	if standingOf(servers, string(c.id)) == isNobody || c.cfg.Removed(id) {
		return isNobody
	}
	return standingOf(servers, id)
}
