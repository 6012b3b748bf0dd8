package site

import (
	"context"
	"fmt"

	"coffer/fsm"
	"coffer/node/datadir"
	"coffer/node/offsite"
)

// CompareRecovery raises the alarm unrecovered if the store has writes that the last recovery of this node has left out.
// It waits for the store for as long as the context lasts, and compares each recovery once.
func (s *Site) CompareRecovery(ctx context.Context, dir *datadir.DataDir) {
	at, _ := dir.ReadRecovery()
	if !s.OwesComparison(dir) {
		return
	}
	for pauseFor(ctx, s.config.Plan.Timing.Segment) {
		if s.compareRecovery(ctx, at) == nil && dir.Remove(datadir.RecoveryFile) == nil {
			return
		}
	}
}

// OwesComparison reports whether CompareRecovery has work left.
func (s *Site) OwesComparison(dir *datadir.DataDir) bool {
	at, exists := dir.ReadRecovery()
	return exists && s.ships() && s.epoch() > at.Epoch
}

func (s *Site) compareRecovery(ctx context.Context, at datadir.Recovery) error {
	opened, err := s.Open(ctx, s.config.Plan.Address) // Until the new epoch is claimed, the lost nodes may ship more.
	if err != nil {
		return err
	}
	tail, err := opened.Tail(ctx, at.Epoch, 0)
	last := tail.Last
	hasMore := last.Last != offsite.Unknown && (last.Last > at.Index || last.Term > at.Term)
	if err != nil || tail.Damage == nil && !hasMore {
		return err
	}
	reason := fmt.Sprintf("the recovery continued from entry %d:%d, but the offsite store has writes up to %[1]d:%[3]d, which the cluster now lacks", at.Epoch, at.Index, last.Last)
	if tail.Damage != nil {
		reason = fmt.Sprintf("the recovery continued from entry %d:%d, but the offsite store may have later writes, which the cluster now lacks: %v", at.Epoch, at.Index, tail.Damage)
	}
	return s.config.Alarms.Raise(ctx, fsm.Unrecovered, fmt.Sprintf("epoch-%d", at.Epoch+1), reason)
}
