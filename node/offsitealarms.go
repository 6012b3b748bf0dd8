package node

import (
	"context"

	"coffer/fsm"
)

// hasSiteAlarm reports whether this cluster has raised an alarm about its offsite store.
func (n *Node) hasSiteAlarm(kind string) bool {
	return n.raiser.IsRaised(kind, n.dir.Identity.ClusterID)
}

// isSuperseded reports whether another site has taken over from this cluster.
func (n *Node) isSuperseded() bool { return n.hasSiteAlarm(fsm.Superseded) }

// holdsLog keeps entries in the Raft log while the store lacks them. All nodes do, since any may lead next.
func (n *Node) holdsLog() bool { return n.ships() && n.hasSiteAlarm(fsm.OffsiteBehind) }

// raiseSiteAlarm returns from a take-over only when this node has applied the alarm.
func (n *Node) raiseSiteAlarm(ctx context.Context, kind, reason string) error {
	err := n.raiser.Raise(ctx, kind, n.dir.Identity.ClusterID, reason)
	if err != nil || kind != fsm.Superseded {
		return err
	}
	return n.catchUp(ctx, fsm.Linearizable) // A leader that was just deposed has forwarded it.
}

func (n *Node) endSiteAlarm(ctx context.Context, kind string) error {
	return n.raiser.End(ctx, kind, n.dir.Identity.ClusterID)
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
			err = n.raiser.End(ctx, alarm.Kind, alarm.Node)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
