// Package alarm is the one way in which the parts of a node raise and end alarms. It also watches what expires.
//
// An alarm is a row of the replicated state, so every node shows it and it survives a restart.
// It has a kind, which modules.AlarmKinds describes, and is about a node, a tenant or a setting, which
// fsm.Alarm keeps in its field Node. A condition that the state itself shows needs nobody to raise it: see modules.Alarms.
package alarm

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/store"
)

// submitTimeout is how long one change of an alarm may wait for a leader. An election is shorter.
const submitTimeout = 5 * time.Second

// Raiser changes the alarms of a cluster on behalf of one node. It submits nothing that would change
// nothing or that the cluster would refuse, so a caller that polls may repeat its call each time.
// Any goroutine may use it.
type Raiser struct {
	NodeID   string
	Read     func(func(*store.View)) // runs a function on the newest state of this node
	Proposer fsm.Proposer
	Votes    func(nodeID string) bool
	// Voters counts the voters for no_space, which stops writes only if most of them lack room. It may be nil.
	Voters func() int
	Logger *slog.Logger
}

// Find returns the alarm of a kind about something, as far as this node knows it.
func (r *Raiser) Find(kind, about string) (alarm fsm.Alarm, raised bool) {
	r.Read(func(v *store.View) { alarm, raised = fsm.AlarmOf(v, kind, about) })
	return alarm, raised
}

// IsRaised reports whether Find finds the alarm.
func (r *Raiser) IsRaised(kind, about string) bool {
	_, raised := r.Find(kind, about)
	return raised
}

// Raise raises an alarm. If it is raised already, it keeps its start and gets the new reason.
// Each new reason is an entry of the log and a message to the alert URL, so a caller that repeats
// the call must not put a changing figure into the reason.
//
// Raise returns fsm.ErrNoVote on a node without a vote, and fsm.ErrNotFinalized for a kind of a
// version that is not in force.
func (r *Raiser) Raise(ctx context.Context, kind, about, reason string) error {
	if r.IsRaised(kind, about) {
		return r.Restate(ctx, kind, about, reason)
	}
	if legacyLacksAlarm(r.version(), kind) {
		return fmt.Errorf("raise the alarm %s: %w", kind, fsm.ErrNotFinalized)
	}
	err := r.submit(ctx, fsm.RaiseAlarm, r.change(kind, about, reason))
	if err != nil {
		return fmt.Errorf("raise the alarm %s: %w", kind, err)
	}
	r.Logger.Error("alarm raised", "kind", kind, "about", about, "reason", reason)
	return nil
}

func (r *Raiser) change(kind, about, reason string) fsm.AlarmChange {
	change := fsm.AlarmChange{Kind: kind, Node: about, Reason: reason}
	if kind == fsm.NoSpace && r.Voters != nil && !legacyCountsNoVoters(r.version()) {
		change.Voters = int64(r.Voters())
	}
	return change
}

func (r *Raiser) isCurrent(present fsm.Alarm, reason string) bool {
	return present.Reason == reason && present.Voters == r.change(present.Kind, present.Node, reason).Voters
}

// Restate gives a raised alarm a new reason, and never raises one.
func (r *Raiser) Restate(ctx context.Context, kind, about, reason string) error {
	present, raised := r.Find(kind, about)
	if !raised || r.isCurrent(present, reason) || legacyKeepsReason(r.version()) {
		return nil
	}
	err := r.submit(ctx, fsm.RestateAlarm, r.change(kind, about, reason))
	if errors.Is(err, fsm.ErrAlarmNotFound) {
		return nil // An operator has just disarmed it.
	}
	if err != nil {
		return fmt.Errorf("update the reason of the alarm %s: %w", kind, err)
	}
	r.Logger.Warn("the cause of an alarm has changed", "kind", kind, "about", about, "reason", reason)
	return nil
}

// End ends an alarm if it is raised.
func (r *Raiser) End(ctx context.Context, kind, about string) error {
	if !r.IsRaised(kind, about) {
		return nil
	}
	err := r.submit(ctx, fsm.DisarmAlarm, fsm.AlarmChange{Kind: kind, Node: about})
	if err != nil && !errors.Is(err, fsm.ErrAlarmNotFound) {
		return fmt.Errorf("clear the alarm %s: %w", kind, err)
	}
	r.Logger.Info("alarm ended", "kind", kind, "about", about)
	return nil
}

// Sync raises the wanted alarms, and ends all others for which owns is true. It stops at the first error.
func (r *Raiser) Sync(ctx context.Context, owns func(fsm.Alarm) bool, wanted []fsm.Alarm) error {
	for _, a := range wanted {
		if err := r.Raise(ctx, a.Kind, a.Node, a.Reason); err != nil {
			return err
		}
	}
	for _, a := range r.Stored() {
		isWanted := slices.ContainsFunc(wanted, func(w fsm.Alarm) bool { return w.Kind == a.Kind && w.Node == a.Node })
		if isWanted || !owns(a) {
			continue
		}
		if err := r.End(ctx, a.Kind, a.Node); err != nil {
			return err
		}
	}
	return nil
}

// Stored lists the alarms that nodes and commands have raised.
func (r *Raiser) Stored() (all []fsm.Alarm) {
	r.Read(func(v *store.View) { all = fsm.Alarms(v) })
	return all
}

func (r *Raiser) version() (version uint32) {
	r.Read(func(v *store.View) { version = store.VersionOf(v) })
	return version
}

func (r *Raiser) submit(ctx context.Context, command fsm.Command[fsm.AlarmChange, fsm.Nothing], change fsm.AlarmChange) error {
	if !r.Votes(r.NodeID) {
		return fsm.ErrNoVote // The cluster would refuse it too, and put each attempt into the audit log.
	}
	ctx, cancel := context.WithTimeout(ctx, submitTimeout)
	defer cancel()
	_, err := command.Submit(fsm.AsNode(ctx, r.NodeID), r.Proposer, change)
	return err
}
