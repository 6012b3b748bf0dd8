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
			s.config.Alert("the restore test of a base backup in the offsite store keeps failing", "err", err)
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
	last, err := s.recallProof(ctx)
	if err != nil {
		return err
	}
	if !last.At.IsZero() && last.base.Compare(b) >= 0 {
		s.allowPruning(last.base) // An earlier leader may not have finished that.
		return nil
	}
	proof, err := s.prove(ctx, b, last)
	if offsite.IsDamage(err) {
		return s.reject(ctx, b, err)
	}
	if err == nil {
		err = s.retrying.RecordProof(ctx, b, proof)
	}
	if err != nil {
		return err
	}
	s.proven.Store(proof.At.Unix())
	if s.config.Proven != nil {
		s.config.Proven()
	}
	s.config.Logger.Info("base proven", "path", s.store.Path(b.Name()))
	s.allowPruning(b)
	return nil
}

// lastProof is the newest proof in a store. It is zero if there is none.
type lastProof struct {
	offsite.Proof
	base offsite.Base
}

// recallProof learns from the store which base was last proven, and when.
func (s *session) recallProof(ctx context.Context) (lastProof, error) {
	bases, err := s.store.Bases(ctx)
	if err != nil {
		return lastProof{}, err
	}
	for _, b := range slices.Backward(bases) {
		proof, err := s.store.ProofOf(ctx, b)
		if err != nil {
			return lastProof{}, err
		}
		if !proof.At.IsZero() {
			s.proven.Store(proof.At.Unix())
			return lastProof{Proof: proof, base: b}, nil
		}
	}
	return lastProof{}, nil
}

// prove uses only what another site has. It opens the store anew with the configured data keys, and reads everything from there.
func (s *session) prove(ctx context.Context, b offsite.Base, last lastProof) (offsite.Proof, error) {
	err := s.checkKeys(ctx)
	if err == nil {
		err = s.config.CheckRoom()
	}
	if err != nil {
		return offsite.Proof{}, err
	}
	opened, err := offsite.Open(ctx, s.retrying.Address, s.config.Keys)
	if err != nil {
		return offsite.Proof{}, err
	}
	if opened.ID != s.store.ID {
		return offsite.Proof{}, offsite.ErrReplaced
	}
	err = s.config.Prove(ctx, opened, b)
	if err != nil {
		return offsite.Proof{}, err
	}
	next, err := s.proveArchive(ctx, opened, b, last)
	return offsite.Proof{At: s.config.Clock(), NextFile: next}, err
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
