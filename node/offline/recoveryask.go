package offline

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/node/exit"
	"coffer/store/visible"
)

// ask finds out what the other nodes and the offsite store still have, and says what will be lost. It changes nothing.
func (r *recovery) ask(ctx context.Context, done *Recovered) error {
	if r.flags.afterRollback() {
		return r.chooseHistory(ctx, done)
	}
	if _, isLost := r.lostHistory(); isLost {
		return exit.Refused("this node was rolled back to older data, and another node or the offsite store has writes that this node lacks. " +
			"Instead of --i-have-lost-quorum, give --use-newest to continue with the newest data, or --accept-loss to give those writes up")
	}
	answers := r.askPeers(ctx, done, r.members)
	err := r.askStore(ctx, done)
	if err == nil {
		err = r.checkPeers(done, answers)
	}
	if err == nil && r.store != nil {
		err = r.catchUp(ctx)
	}
	if err == nil && r.isBehindStore() {
		err = r.askLaterMembers(ctx, done)
	}
	if err != nil {
		return err
	}
	last := done.Before.LastIndex
	switch {
	case r.isBehindStore():
		last = r.store.replay.At().Index
		r.say("The offsite store has writes that this node lacks. The recovery replays them up to entry %d, written at %s.", last, r.store.replay.Time().UTC().Format(time.RFC3339))
	case r.store != nil:
		r.say("This node already has every write that is in the offsite store.")
	}
	r.say("Whatever was written after entry %d will be lost, and these nodes will be removed from the cluster: %s.", last, strings.Join(done.Lost, ", "))
	return ctx.Err()
}

// askLaterMembers asks the nodes that have joined or moved in the entries of the store. It refuses a node that was removed there.
func (r *recovery) askLaterMembers(ctx context.Context, done *Recovered) error {
	own := r.dir.Identity.NodeID
	v := r.store.replay.DB().Latest()
	applied := v.Applied()
	isRemoved := fsm.Removed(v, own)
	v.Close()
	if isRemoved {
		return exit.Refused("the offsite store shows that node %s was removed from its cluster. If all nodes are lost, fail over with coffer backup restore URL --take-over. "+
			"To recover this node's older data anyway, add --ignore-store", own)
	}
	now, err := cluster.DecodeMembership(applied.MembershipIndex, applied.Membership)
	later := slices.DeleteFunc(slices.Clone(now.Members), func(m cluster.Member) bool { return m.ID == own || slices.Contains(r.members, m) })
	if err != nil || len(later) == 0 {
		return err
	}
	r.members = now.Members
	for _, m := range later {
		if !slices.Contains(done.Lost, m.ID) {
			done.Lost = append(done.Lost, m.ID)
		}
	}
	return r.checkPeers(done, r.askPeers(ctx, done, later))
}

func (r *recovery) checkPeers(done *Recovered, answers []peerAnswer) error {
	reason := objection(&done.Before, r.members, answers, r.hasMore)
	if reason == "" && r.store != nil && r.store.isGrowing {
		reason = "the cluster is still running, because a leader still writes to the offsite store. Fix the network between the nodes"
	}
	if r.hasProof {
		reason = rollbackObjection(&done.Before, answers)
	}
	switch {
	case reason == "":
		return nil
	case r.flags.IgnorePeers:
		r.say("warning: --ignore-peers overrides this: %s.", reason)
		return nil
	}
	return exit.Refused("%s. Nothing has changed. To recover this node anyway, add --ignore-peers, which permanently removes the other nodes from the cluster", reason)
}

// isBehindStore reports whether the replay of the store has reached an entry that the node lacks.
func (r *recovery) isBehindStore() bool {
	if r.flags.afterRollback() {
		return r.takesStore
	}
	if r.store == nil || r.store.replay == nil {
		return false
	}
	applied := r.store.replay.Applied()
	return !r.log.Holds(applied.Index, applied.Term)
}

// anyStore stands for the offsite store if the command knows of none.
const anyStore = "an offsite store"

func (r *recovery) noteUnasked(done *Recovered, whom string, cause error) {
	r.isCopyUnasked = r.isCopyUnasked || whom != anyStore
	done.Unasked = append(done.Unasked, fmt.Sprintf("%s: %v", whom, cause))
	r.say("Could not ask %s: %v", whom, cause)
}

func (r *recovery) say(format string, values ...any) {
	if r.flags.Messages != nil {
		_, _ = visible.Fprintf(r.flags.Messages, format+"\n", values...) // The report has it too.
	}
}
