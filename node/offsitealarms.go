package node

import (
	"context"
	"errors"
	"fmt"

	"coffer/fsm"
)

// hasSiteAlarm reports whether this cluster has raised an alarm about its offsite store.
func (n *Node) hasSiteAlarm(kind string) bool {
	v := n.db.Latest()
	defer v.Close()
	return alarmed(v, kind, n.dir.Identity.ClusterID)
}

// isSuperseded reports whether another site has taken over from this cluster.
func (n *Node) isSuperseded() bool { return n.hasSiteAlarm(fsm.Superseded) }

// holdsLog keeps entries in the Raft log while the store lacks them. All nodes do, since any may lead next.
func (n *Node) holdsLog() bool { return n.ships() && n.hasSiteAlarm(fsm.OffsiteBehind) }

// raiseSiteAlarm leaves an alarm that is raised as it is.
func (n *Node) raiseSiteAlarm(ctx context.Context, kind, reason string) error {
	if n.hasSiteAlarm(kind) {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, readPatience)
	defer cancel()
	outcome := &indexedCaller{Caller: n.self(ctx)}
	_, err := fsm.RaiseAlarm.Submit(outcome, n, fsm.AlarmChange{Kind: kind, Node: n.dir.Identity.ClusterID, Reason: reason})
	if err == nil {
		err = n.machine.Await(ctx, outcome.index) // A leader that was just deposed has forwarded it.
	}
	if err != nil {
		return fmt.Errorf("raise the alarm %s: %w", kind, err)
	}
	n.logger.Error("alarm raised", "kind", kind, "reason", reason)
	return nil
}

// indexedCaller keeps the index of the entry that has applied its request.
type indexedCaller struct {
	fsm.Caller
	index uint64
}

func (c *indexedCaller) Settled(o fsm.Outcome) { c.index = o.Index }

func (n *Node) endSiteAlarm(ctx context.Context, kind string) error {
	if !n.hasSiteAlarm(kind) {
		return nil
	}
	return n.disarm(ctx, fsm.AlarmChange{Kind: kind, Node: n.dir.Identity.ClusterID})
}

func (n *Node) disarm(ctx context.Context, alarm fsm.AlarmChange) error {
	ctx, cancel := context.WithTimeout(ctx, readPatience)
	defer cancel()
	_, err := fsm.DisarmAlarm.Submit(n.self(ctx), n, alarm)
	if err != nil && !errors.Is(err, fsm.ErrAlarmNotFound) {
		return fmt.Errorf("end the alarm %s: %w", alarm.Kind, err)
	}
	n.logger.Info("alarm ended", "kind", alarm.Kind, "about", alarm.Node)
	return nil
}

// dropInheritedAlarms ends the alarms that the site before a restore had raised about its store. It
// records the epoch first: superseded keeps writes out until it is known whether the move was complete.
func (n *Node) dropInheritedAlarms(ctx context.Context) error {
	v := n.db.Latest()
	raised := fsm.Alarms(v)
	v.Close()
	for _, alarm := range raised {
		if !fsm.IsSiteAlarm(alarm.Kind) || alarm.Node == n.dir.Identity.ClusterID {
			continue
		}
		err := n.beginEpoch(ctx)
		if err == nil {
			err = n.disarm(ctx, fsm.AlarmChange{Kind: alarm.Kind, Node: alarm.Node})
		}
		if err != nil {
			return err
		}
	}
	return nil
}
