package shipper

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"coffer/fsm/audit/archive"
	"coffer/node/offsite"
	"coffer/snapshot"
)

// The pause after a base or a proof has failed doubles up to one of these, since each attempt copies the whole state.
const (
	maxUrgentPause = time.Minute // while the store cannot restore without the base
	maxPause       = time.Hour
)

var errNoBaseYet = errors.New("the offsite store cannot restore the newest entries until the base backup in progress is complete")

// makeBases makes each base that is due, and looks for lost objects between them, until the session ends.
func (s *session) makeBases(ctx context.Context) {
	var listed, notBefore time.Time
	backoff := s.config.Timing.Look
	for ; ctx.Err() == nil; await(ctx, s.config.Timing.Look, s.baseNow) {
		if !s.canMakeBase() {
			continue
		}
		if time.Since(listed) >= s.config.Timing.Holes && s.checkKeys(ctx) == nil && s.findHoles(ctx) == nil {
			listed = time.Now()
		}
		now := s.progress()
		longest := maxPause
		if !now.isRestorable() {
			longest = maxUrgentPause
			notBefore = earlier(notBefore, time.Now().Add(longest))
		}
		yieldsToLog := now.isRestorable() && s.hasBacklog()
		if !s.isBaseDue(now) || yieldsToLog || time.Now().Before(notBefore) {
			continue
		}
		if s.attemptBase(ctx, now) == nil {
			backoff = s.config.Timing.Look
			continue
		}
		notBefore = time.Now().Add(backoff)
		backoff = min(2*backoff, longest)
	}
}

func earlier(a, b time.Time) time.Time {
	if a.Before(b) {
		return a
	}
	return b
}

// canMakeBase is false while segments cannot be written, since a base would then fail after a copy of the whole state.
func (s *session) canMakeBase() bool {
	now := s.progress()
	return now.next > 1 && !now.ended && !s.superseded.Load() && !s.health.isTroubled(shipping)
}

// isBaseDue does not count a base that a wrong clock has dated ahead.
func (s *session) isBaseDue(now progress) bool {
	period := s.config.Clock().Truncate(s.config.Every)
	made := now.base.Made
	return !now.isRestorable() || made.Before(period) || made.After(period.Add(2*s.config.Every))
}

// attemptBase makes a base and reports a failure: as a trouble if restores depend on it, and otherwise as an alert.
func (s *session) attemptBase(ctx context.Context, now progress) error {
	isUrgent := !now.isRestorable()
	if isUrgent && !s.health.isTroubled(basing) {
		s.note(ctx, basing, errNoBaseYet)
	}
	err := s.makeBase(ctx, now.next)
	switch {
	case err == nil:
		s.note(ctx, basing, nil)
	case isUrgent:
		s.note(ctx, basing, fmt.Errorf("no base backup can be made for the offsite store: %w", err))
	case ctx.Err() == nil:
		s.config.Alert("a base backup for the offsite store has failed", "err", err)
	}
	return err
}

// makeBase copies the state to the store. The caller has taken the number of the next segment before,
// so no earlier segment has an entry that the base lacks.
func (s *session) makeBase(ctx context.Context, next uint64) (err error) {
	err = s.config.CheckRoom()
	if err != nil {
		return err
	}
	stored, err := s.store.ArchiveFiles(ctx)
	if err != nil {
		return err
	}
	replaced := s.replacedAmong(stored)
	state, err := s.config.Copy(ctx)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, state.Close()) }()
	files, err := snapshot.Archives(state.Reader(ctx))
	if err != nil {
		return err
	}
	applied := state.Summary.Header
	b := offsite.Base{
		Position: offsite.Position{Epoch: s.epoch, Index: applied.Index},
		Segment:  next,
		Made:     s.config.Clock().UTC().Truncate(time.Second),
	}
	h := offsite.BaseHeader{Digest: applied.Digest, Time: applied.Clock, Bytes: state.Summary.Bytes, Archives: files, Replaced: replaced}
	err = s.retrying.PutBase(ctx, b, h, state.Reader(ctx))
	if err != nil {
		return err
	}
	s.config.Logger.Info("base stored", "path", s.store.Path(b.Name()), "bytes", h.Bytes)
	s.advance(func(p *progress) { p.base = b })
	wake(s.proveNow)
	return nil
}

// replacedAmong returns those of some archive files that an erasure has replaced.
func (s *session) replacedAmong(names map[string]bool) []string {
	v := s.config.DB.Latest()
	defer v.Close()
	return slices.DeleteFunc(slices.Sorted(maps.Keys(names)), func(name string) bool {
		_, replaced := archive.Superseded(v, name)
		return !replaced
	})
}
