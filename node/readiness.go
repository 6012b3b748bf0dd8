package node

import (
	"context"
	"fmt"
	"time"

	"coffer/fsm"
	coffer "coffer/http"
	"coffer/node/membership"
)

const (
	// maxBehind is how many entries a node may be behind the leader and still be ready.
	maxBehind = 1000
	// maxSilence is for how many heartbeats the leader may be silent.
	maxSilence    = 3
	probeInterval = time.Second
	// probeValidity is how long the leader's last answer says how far the leader is.
	probeValidity = 10 * time.Second
)

// readiness are what readiness is judged by.
type readiness struct {
	node      string
	draining  bool
	broken    error  // why this node serves nothing any more
	unserved  string // why its data is not served before the upgrade is finalized
	leads     bool
	prepared  bool // its term has begun
	leader    string
	heard     bool          // the leader, or another one before
	silence   time.Duration // since then
	heartbeat time.Duration
	probed    bool   // the leader has said lately how far it is
	behind    uint64 // entries
	starting  bool   // it has not caught up since its start, or not applied its settings
	clock     time.Duration
	alarms    []fsm.Alarm
}

// readiness are those of now, without alarms.
func (n *Node) readiness() readiness {
	s := n.cluster.Status()
	v := readiness{
		node: n.dir.Identity.NodeID, draining: n.draining.Load(), broken: n.machine.Err(), leads: s.State == "Leader",
		prepared: n.prepared.Load(), leader: s.Leader, heard: !s.Contact.IsZero(), silence: time.Since(s.Contact), heartbeat: n.timing().Heartbeat,
	}
	if err := n.distrust(); err != nil {
		v.broken = err
	}
	commit := s.Commit
	if o := n.leaderProbe.Load(); o != nil {
		v.clock, v.probed = o.clock, time.Since(o.at) < probeValidity
		commit = max(commit, o.commit)
	}
	v.probed = v.probed || v.leads || n.port == nil
	v.starting = !n.caughtUp.Load() || n.environment.isBehind(n.machine.Version())
	v.unserved = n.barrier.Reason()
	v.behind = commit - min(commit, s.Applied)
	return v
}

// reasons lists what speaks against a role. Who only reads what may be old needs
// no leader, no disk space and no clock.
func (v readiness) reasons(role coffer.Role) []string {
	var reasons []string
	add := func(bad bool, format string, values ...any) {
		if bad {
			reasons = append(reasons, fmt.Sprintf(format, values...))
		}
	}
	add(v.draining, "draining")
	add(v.broken != nil, "stopped: %v", v.broken)
	add(v.unserved != "", "%s", v.unserved)
	add(role == coffer.RoleLeader && !v.leads, "this node is not the leader")
	if role != coffer.RoleStaleRead {
		add(v.leader == "", "no leader")
		// A leader waits up to ten seconds before it sends entries again to a node that was
		// away, and the requests of that node would wait as long, however little it lacks.
		add(v.starting, "catching up after its start")
		add(v.leads && !v.prepared, "this node was just elected leader and is still taking over")
		add(v.clock.Abs() >= membership.MaxClock, "this node's clock differs by %v from those of the other nodes", v.clock.Round(time.Millisecond))
	}
	add(!v.leads && !v.heard, "no leader has contacted this node yet")
	add(!v.leads && v.heard && v.silence > maxSilence*v.heartbeat, "the leader has been silent for %v", v.silence.Round(time.Millisecond))
	add(!v.probed, "this node does not know yet how far it is behind the leader")
	add(v.behind > maxBehind, "%d entries behind the leader", v.behind)
	for _, alarm := range v.alarms {
		add(v.blocks(alarm, role), "alarm %s of node %s", alarm.Kind, alarm.Node)
	}
	return reasons
}

// blocks tells whether an alarm speaks against this node. What ails another
// node alone does not.
func (v readiness) blocks(alarm fsm.Alarm, role coffer.Role) bool {
	if alarm.Kind == fsm.Superseded {
		return true
	}
	if alarm.IsAboutLostHistory() {
		return true // Its balances are not the newest ones.
	}
	own := alarm.Node == v.node && alarm.Kind != fsm.ArchiveUnreadable // Payments need no archive.
	if role == coffer.RoleStaleRead {
		return own && (alarm.Kind == fsm.Diverged || alarm.Kind == fsm.RolledBack)
	}
	return own || alarm.Kind == fsm.NoSpace && fsm.LacksSpace(v.alarms) || alarm.Kind == fsm.Diverged
}

// leaderProbe is what the peers have said when they were asked last.
type leaderProbe struct {
	at     time.Time     // of the leader's answer
	commit uint64        // of the leader
	clock  time.Duration // how far this node's clock is off
}

// probePeers asks the peers again and again how far the leader is and what time
// it is, until the node stops: a follower cannot know either by itself.
func (n *Node) probePeers() {
	ticker := time.NewTicker(probeInterval / 10)
	defer ticker.Stop()
	var leader string
	var next time.Time
	for {
		if now := n.cluster.Status().Leader; now != "" && (now != leader || time.Now().After(next)) {
			leader = ""
			if n.probeOnce(now) {
				leader, next = now, time.Now().Add(probeInterval)
			}
		}
		select {
		case <-n.stopping:
			return
		case <-ticker.C:
		}
	}
}

// probeOnce asks once, and tells whether the leader has answered.
func (n *Node) probeOnce(leader string) bool {
	peers := n.members.AskPeers(context.Background())
	for _, p := range peers {
		if p.ID == leader && p.Status != nil {
			n.leaderProbe.Store(&leaderProbe{at: time.Now(), commit: p.Status.Commit, clock: membership.ClockOff(peers, n.dir.Identity.NodeID, leader)})
			return true
		}
	}
	return false
}
