package site

import (
	"context"

	"coffer/fsm"
	"coffer/store"
)

// IsSuperseded reports whether another site has taken over from this cluster.
func (s *Site) IsSuperseded() bool { return s.isRaised(fsm.Superseded) }

// hasLostHistory reports whether the cluster lacks acknowledged writes, and so might repeat the calls that those have led to.
func (s *Site) hasLostHistory() (isLost bool) {
	s.config.Alarms.Read(func(v *store.View) { _, isLost = fsm.LostHistory(v) })
	return isLost
}

// isStopped reports whether this cluster takes no writes and calls nobody.
func (s *Site) isStopped() bool { return s.IsSuperseded() || s.hasLostHistory() }

// Supersede stops the writes and calls of this cluster for good, unless they are stopped already.
func (s *Site) Supersede(ctx context.Context, reason string) error {
	if s.IsSuperseded() {
		return nil
	}
	return s.raise(ctx, fsm.Superseded, reason)
}

// HoldsLog reports whether the Raft log must keep its entries, because the store lacks them.
// All nodes keep them, since any may lead next.
func (s *Site) HoldsLog() bool { return s.ships() && s.isRaised(fsm.OffsiteBehind) }

// EndInheritedAlarms ends the alarms that the site before a restore had raised about its store. It calls
// beginEpoch first, because superseded must keep writes out until it is on record whether the move was complete.
func (s *Site) EndInheritedAlarms(ctx context.Context, beginEpoch func(context.Context) error) error {
	for _, a := range s.config.Alarms.Stored() {
		if !fsm.IsSiteAlarm(a.Kind) || a.Node == s.config.ClusterID {
			continue
		}
		if err := beginEpoch(ctx); err != nil {
			return err
		}
		if err := s.config.Alarms.End(ctx, a.Kind, a.Node); err != nil {
			return err
		}
	}
	return nil
}

func (s *Site) isRaised(kind string) bool { return s.config.Alarms.IsRaised(kind, s.config.ClusterID) }

// raise returns from raising superseded only when this node has applied the alarm, and so calls nobody any more.
func (s *Site) raise(ctx context.Context, kind, reason string) error {
	err := s.config.Alarms.Raise(ctx, kind, s.config.ClusterID, reason)
	if err != nil || kind != fsm.Superseded {
		return err
	}
	return s.config.CatchUp(ctx) // A leader that was just deposed has forwarded the command.
}

func (s *Site) end(ctx context.Context, kind string) error {
	return s.config.Alarms.End(ctx, kind, s.config.ClusterID)
}
