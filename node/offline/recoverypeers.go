package offline

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/node/offsite"
	"coffer/node/pki"
)

// peersTimeout is how long a recovery waits for the other members.
const peersTimeout = 5 * time.Second

// peerAnswer is what another member has told a recovery.
type peerAnswer struct {
	cluster.Member
	status   cluster.PeerStatus       // zero if it does not count this node as a member
	standing cluster.MembershipReport // zero if it runs release 0.4
	err      error                    // nil if it has told either
}

// askPeers asks some members at once, and notes those that do not answer.
func (r *recovery) askPeers(ctx context.Context, done *Recovered, members []cluster.Member) []peerAnswer {
	others := slices.DeleteFunc(slices.Clone(members), func(m cluster.Member) bool { return m.ID == r.dir.Identity.NodeID })
	if len(others) == 0 {
		return nil
	}
	files, err := pki.ReadCredentials(r.dir)
	if err == nil {
		r.port.Credentials, err = files.Credentials(time.Now())
	}
	if err != nil {
		r.noteUnasked(done, "the other nodes", err)
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, peersTimeout)
	defer cancel()
	answers := make([]peerAnswer, len(others))
	var asking sync.WaitGroup
	for i, m := range others {
		asking.Go(func() { answers[i] = askPeer(ctx, r.port, m) })
	}
	asking.Wait()
	for _, a := range answers {
		if a.err != nil {
			r.noteUnasked(done, "node "+a.ID, a.err)
		}
	}
	return slices.DeleteFunc(answers, func(a peerAnswer) bool { return a.err != nil })
}

func askPeer(ctx context.Context, port cluster.PortConfig, m cluster.Member) peerAnswer {
	a := peerAnswer{Member: m}
	var noStanding error
	a.status, a.err = cluster.AskStatus(ctx, port, m)
	a.standing, noStanding = cluster.AskStanding(ctx, port, m)
	if noStanding == nil {
		a.err = nil
	}
	return a
}

// objection says why the answers speak against recovering a node. It is empty if they do not.
func objection(own *RecoveryCandidate, members []cluster.Member, answers []peerAnswer, hasMore func(peerAnswer) bool) string {
	var left []string
	for _, a := range answers {
		reason := goneOnElsewhere(own, a)
		switch {
		case reason != "":
			return reason
		case a.status.State == "Leader" || a.standing.HasLeader:
			return fmt.Sprintf("the cluster is still running, according to node %s at %s. Start node %s, and it will catch up", a.ID, a.Address, own.NodeID)
		case a.Voter:
			left = append(left, a.ID)
		}
	}
	voters := slices.DeleteFunc(slices.Clone(members), func(m cluster.Member) bool { return !m.Voter })
	if slices.ContainsFunc(voters, func(m cluster.Member) bool { return m.ID == own.NodeID }) {
		left = append(left, own.NodeID)
	}
	if len(left) > len(voters)/2 {
		return fmt.Sprintf("a majority of the voting nodes is still available: %s. Start node %s, and replace the lost nodes", strings.Join(left, ", "), own.NodeID)
	}
	for _, a := range answers {
		if hasMore(a) {
			return fmt.Sprintf("node %s is running, and has log entries that node %s lacks. Recover node %s instead", a.ID, own.NodeID, a.ID)
		}
	}
	return ""
}

// goneOnElsewhere says that a member knows of a recovery, a take-over or a removal that has ended this node. It is empty otherwise.
func goneOnElsewhere(own *RecoveryCandidate, a peerAnswer) string {
	switch {
	case max(a.status.Epoch, a.standing.Epoch) > uint64(own.Epoch):
		return fmt.Sprintf("node %s at %s was already recovered, and is running. Add this machine to that node's cluster with coffer cluster add", a.ID, a.Address)
	case slices.Contains(a.status.Alarms, fsm.Superseded+" "+own.ClusterID):
		return fmt.Sprintf("node %s at %s says that another node or site has taken over from this cluster. Continue with the node or site that took over", a.ID, a.Address)
	case a.standing.IsRemoved:
		return fmt.Sprintf("node %s was removed from its cluster, in which node %s is still running at %s. Run coffer status there", own.NodeID, a.ID, a.Address)
	}
	return ""
}

// rollbackObjection is objection for a cluster that has lost history. Its nodes may run, because they take no writes.
func rollbackObjection(own *RecoveryCandidate, answers []peerAnswer) (reason string) {
	for _, a := range answers {
		reason = cmp.Or(reason, goneOnElsewhere(own, a))
	}
	return reason
}

// hasMore reports whether a member has an entry that may have been acknowledged, and that neither this node nor the store has.
func (r *recovery) hasMore(a peerAnswer) bool {
	var shipped uint64
	if r.store != nil && r.store.tail.Last.Last != offsite.Unknown {
		shipped = r.store.tail.Last.Last
	}
	told, own := a.standing, r.log.Summary()
	lacksCommitted := told.CommitTerm != 0 && told.Commit > shipped && !r.log.Holds(told.Commit, told.CommitTerm)
	// A longer log is that of a deposed leader if this node has an entry of a later term.
	isLonger := a.status.Last > max(shipped, own.LastIndex) && a.status.Term >= own.LastTerm
	return lacksCommitted || isLonger
}
