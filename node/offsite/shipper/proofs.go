package shipper

import (
	"context"
	"errors"
	"slices"
	"time"

	"coffer/node/offsite"
	"coffer/node/offsite/replay"
)

// proveBases proves each new base, and the newest one of an earlier leader that has not done so, until the session ends.
func (s *session) proveBases(ctx context.Context) {
	var judged offsite.Base
	backoff := s.config.Timing.Look
	for ; ctx.Err() == nil; await(ctx, s.config.Timing.Look, s.proveNow) {
		now := s.progress()
		b := now.base
		// A base may be ahead of the last segment, and the replay would take that for a hole.
		if b.Segment == 0 || now.shipped < b.Index || b.Compare(judged) == 0 || s.superseded.Load() || s.health.isTroubled(looking) {
			continue
		}
		err := s.judge(ctx, b)
		if err == nil {
			judged = b
			backoff = s.config.Timing.Look
			continue
		}
		if ctx.Err() == nil && backoff >= maxUrgentPause {
			s.config.Alert("a base of the offsite store cannot be proven", "err", err)
		} else if ctx.Err() == nil {
			s.config.Logger.Warn("a base of the offsite store is not proven yet", "err", err)
		}
		pause(ctx, backoff)
		backoff = min(4*backoff, maxPause)
	}
}

// judge comes to a verdict on a base: it is proven, or the alarm is raised. Only a proof allows
// deleting. An error means that there is no verdict, because the store or this node's disk has failed.
func (s *session) judge(ctx context.Context, b offsite.Base) error {
	isProven, err := s.recallProof(ctx, b)
	if err != nil || isProven {
		return err
	}
	err = s.prove(ctx, b)
	if offsite.IsDamage(err) {
		return s.reject(ctx, b, err)
	}
	if err != nil {
		return err
	}
	now := s.config.Clock()
	err = s.store.PutProof(ctx, b, now)
	if err != nil {
		return err
	}
	s.proven.Store(now.Unix())
	s.config.Logger.Info("base proven", "path", s.store.Path(b.Name()))
	err = s.store.Prune(ctx, b, s.config.Retention)
	if err != nil && ctx.Err() == nil {
		s.config.Logger.Warn("the offsite store keeps objects that have expired", "err", err)
	}
	return nil
}

// recallProof learns from the store when a base was last proven, and reports whether that was this one.
func (s *session) recallProof(ctx context.Context, b offsite.Base) (bool, error) {
	bases, err := s.store.Bases(ctx)
	if err != nil {
		return false, err
	}
	for _, other := range slices.Backward(bases) {
		at, err := s.store.ProvenAt(ctx, other)
		if err != nil {
			return false, err
		}
		if !at.IsZero() {
			s.proven.Store(at.Unix())
			return other.Compare(b) >= 0, nil
		}
	}
	return false, nil
}

func (s *session) prove(ctx context.Context, b offsite.Base) error {
	err := s.config.CheckRoom()
	if err == nil {
		err = s.config.Prove(ctx, s.store, b)
	}
	if err != nil {
		return err
	}
	return s.completeArchive(ctx, b)
}

// reject raises the alarm, and has a base replaced that is unsound itself. It waits before that, so
// that a state which never verifies does not fill the store.
func (s *session) reject(ctx context.Context, b offsite.Base, damage error) error {
	err := s.raiseDamage(ctx, damage)
	if err != nil || !errors.Is(damage, replay.ErrUnsoundBase) {
		return err
	}
	if time.Since(s.replacedAt) < maxPause {
		await(ctx, maxPause-time.Since(s.replacedAt), s.proveNow)
	}
	s.replacedAt = time.Now()
	s.breakAt(b.Segment)
	return nil
}
