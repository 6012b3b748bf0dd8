package shipper

import (
	"context"
	"fmt"

	"coffer/node/offsite"
)

// checkKeys makes sure that another site could open the store. If it could not, checkKeys raises the
// alarm and writes the store's key again, which may exist nowhere but in this leader's memory.
func (s *session) checkKeys(ctx context.Context) error {
	damage, err := s.store.RepairKeys(ctx, s.config.Keys)
	if damage == nil {
		return err
	}
	return s.raiseDamage(ctx, withRepair(damage, err))
}

// withRepair adds to the description of a damaged object whether the leader has written it again.
func withRepair(damage, failure error) error {
	if failure != nil {
		return fmt.Errorf("%w, and the leader cannot replace that object in the offsite store: %v", damage, failure)
	}
	return fmt.Errorf("%w, but the leader has already replaced that object with an intact one", damage)
}

// findHoles lists the newest base and the segments after it. If one is missing, it raises the alarm
// and makes a base due.
func (s *session) findHoles(ctx context.Context) error {
	now := s.progress()
	if now.base.Segment == 0 {
		return nil
	}
	hole, err := s.store.FindHole(ctx, now.base, now.next)
	if err == nil {
		_, err = s.store.BaseHeader(ctx, now.base)
		hole = now.base.Segment
	}
	if !offsite.IsDamage(err) {
		return err
	}
	raised := s.raiseDamage(ctx, err)
	if raised != nil {
		return raised
	}
	s.breakAt(hole)
	return nil
}

// maxReadSegments is how many segments readNewest opens.
const maxReadSegments = 16

// readNewest authenticates the beginning of the last segments after the newest base, and treats damage as findHoles does.
func (s *session) readNewest(ctx context.Context) error {
	now := s.progress()
	first := max(now.base.Segment, now.next-min(now.next, maxReadSegments))
	for number := first; number < now.next && now.base.Segment > 0; number++ {
		_, err := s.store.SegmentHeader(ctx, s.epoch, number)
		if offsite.IsDamage(err) && s.raiseDamage(ctx, err) == nil {
			s.breakAt(number)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// breakAt notes that no restore gets past a segment, or that the base which begins at it is lost.
// The newest base then counts no longer, unless it begins later.
func (s *session) breakAt(segment uint64) {
	s.advance(func(p *progress) {
		if segment >= p.base.Segment {
			p.base = offsite.Base{}
		}
		p.barrier = max(p.barrier, min(segment, p.next-1))
	})
}
