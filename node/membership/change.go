package membership

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/http/admin"
	"coffer/store"
)

// PeersLimit is how long members may take to say how they are.
const PeersLimit = 2 * time.Second

// Peers asks every member how it is.
func (m *Manager) Peers(ctx context.Context) admin.Members {
	ctx, cancel := context.WithTimeout(ctx, PeersLimit)
	defer cancel()
	all := admin.Members{Index: m.Cluster.Membership().Index, Leader: m.Cluster.Status().Leader, Members: []admin.Member{}}
	all.Rehearsal = m.Rehearsal
	for _, p := range m.Cluster.Peers(ctx) {
		all.Members = append(all.Members, memberView(p))
	}
	return all
}

// LastKnown returns the members as they have answered last, and asks nobody. It is empty before the first question.
func (m *Manager) LastKnown() (members []admin.Member) {
	peers := m.lastPeers.Load()
	if peers == nil {
		return nil
	}
	for _, p := range *peers {
		members = append(members, memberView(p))
	}
	return members
}

func memberView(p cluster.Peer) admin.Member {
	m := admin.Member{ID: p.ID, Address: p.Address, Voter: p.Voter, Reachable: p.Status != nil}
	if p.Err != nil {
		m.Problem = p.Err.Error()
	}
	s := p.Status
	if s == nil {
		return m
	}
	m.State, m.Term, m.LastIndex, m.Applied = s.State, s.Term, s.Last, s.Applied
	m.Version, m.Machine = s.Version, fmt.Sprintf("%d-%d", s.MachineMin, s.MachineMax)
	m.Release = fsm.ReleaseOf(uint32(s.MachineMax))
	m.DiskFree, m.Alarms, m.DataKeys, m.Salts = s.DiskFree, s.Alarms, s.DataKeys, s.Salts
	m.RoundTrip, m.Offset = milliseconds(p.RoundTrip), milliseconds(p.ClockOffset)
	if len(s.Digest) > 0 {
		m.Digest, m.DigestAt = hex.EncodeToString(s.Digest), s.DigestIndex
	}
	if !p.HealthySince.IsZero() {
		m.Healthy = time.Since(p.HealthySince).Seconds()
	}
	return m
}

func milliseconds(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 }

// Change carries out a change of the membership. Whoever asks is logged, and
// recorded with what is changed.
func (m *Manager) Change(caller fsm.Caller, c admin.MemberChange) (index uint64, err error) {
	by := requesterOf(caller)
	ctx := by.clusterContext()
	defer func() { m.report(by, c.Verb, c.Nodes, err) }()
	switch c.Verb {
	case "promote":
		if err = m.letVote(by, c.Nodes); err == nil {
			index, err = m.Cluster.Promote(ctx, uint64(c.PrevIndex), c.Nodes...)
		}
	case "demote", "remove":
		change := m.Cluster.Demote
		if c.Verb == "remove" {
			change = m.Cluster.Remove
		}
		previous := uint64(c.PrevIndex)
		if c.Verb == "demote" {
			previous, err = m.letDemote(by, c.Nodes, previous)
		}
		if err != nil {
			break
		}
		for _, id := range c.Nodes {
			if c.Verb == "remove" && !m.inMembership(id) {
				_, err = fsm.RemoveMember.Submit(by.caller(), m.Proposer, fsm.Removal{Node: id}) // admitted, but never added
				index = m.Cluster.Membership().Index
			} else {
				index, err = change(ctx, previous, id)
			}
			if err != nil {
				break
			}
			previous = index
		}
	default:
		return 0, fmt.Errorf("unknown change %q", c.Verb)
	}
	return index, changeError(err)
}

// letVote asks the log whether nodes may have a vote, where that takes two operators.
func (m *Manager) letVote(by requester, nodes []string) error {
	var controlled bool
	err := m.Reader.Read(by, fsm.Linearizable, func(v *store.View) error {
		controlled = settings.DualControl.Of(v)
		return nil
	})
	if err != nil || !controlled {
		return err
	}
	_, err = fsm.LetVote.Submit(by.caller(), m.Proposer, fsm.Voters{Nodes: nodes})
	return err
}

// letDemote asks the log whether one voter may be left, where that takes two operators. It returns the index
// of the membership that it has judged, so that two demotions at once cannot both pass.
func (m *Manager) letDemote(by requester, nodes []string, previous uint64) (uint64, error) {
	var isGuarded bool
	leaving := slices.Clone(nodes)
	err := m.Reader.Read(by, fsm.Linearizable, func(v *store.View) error {
		isGuarded = settings.DualControl.Of(v) && !legacyDemotesAlone(v)
		for _, p := range fsm.PlannedMembers(v) {
			leaving = append(leaving, p.Planned.Replaces)
		}
		return nil
	})
	if err != nil || !isGuarded {
		return previous, err
	}
	now := m.Cluster.Membership()
	if previous != 0 && previous != now.Index {
		return 0, fmt.Errorf("%w: the list of nodes was last changed at log index %d; check coffer cluster members, and try again", cluster.ErrMembershipChanged, now.Index)
	}
	voters := votersOf(now.Members)
	left := slices.DeleteFunc(slices.Clone(voters), func(id string) bool { return slices.Contains(leaving, id) })
	if len(left) < 2 && len(voters) >= 2 {
		_, err = fsm.LetDemote.Submit(by.caller(), m.Proposer, fsm.Voters{Nodes: nodes})
	}
	return now.Index, err
}

func votersOf(members []cluster.Member) (ids []string) {
	for _, m := range members {
		if m.Voter {
			ids = append(ids, m.ID)
		}
	}
	return ids
}

func (m *Manager) inMembership(id string) bool {
	for _, member := range m.Cluster.Membership().Members {
		if member.ID == id {
			return true
		}
	}
	return false
}

// Transfer lets another voter lead.
func (m *Manager) Transfer(caller fsm.Caller, nodeID string) error {
	by := requesterOf(caller)
	err := m.Cluster.Transfer(by.clusterContext(), nodeID)
	m.report(by, "transfer", []string{nodeID}, err)
	return changeError(err)
}

// report logs what an operator has asked of this node, and how it ended.
func (m *Manager) report(by requester, verb string, about []string, err error) {
	if err != nil {
		m.Logger.Warn("an operator was refused", "by", by.name(), "verb", verb, "about", about, "err", err)
		return
	}
	m.Logger.Info("done for an operator", "by", by.name(), "verb", verb, "about", about)
}

// changeError says in the words of the admin API why a membership stays.
func changeError(err error) error {
	if errors.Is(err, cluster.ErrNoVote) {
		return fsm.ErrNoVote
	}
	if errors.Is(err, fsm.ErrMemberUnknown) || errors.Is(err, cluster.ErrNotEligible) && strings.HasSuffix(err.Error(), "is no member") {
		err = fmt.Errorf("%w; to see the ids, run coffer cluster members", err)
	}
	for _, known := range []struct {
		cause  error
		answer *fsm.Rejection
	}{
		{cluster.ErrMembershipChanged, admin.ErrMembershipChanged},
		{cluster.ErrUnsafeChange, admin.ErrUnsafeChange},
		{cluster.ErrNotEligible, admin.ErrNotEligible},
		{fsm.ErrMemberUnknown, admin.ErrNotEligible},
	} {
		if errors.Is(err, known.cause) {
			return known.answer.With(fsm.Text("reason", err.Error()))
		}
	}
	return err
}
