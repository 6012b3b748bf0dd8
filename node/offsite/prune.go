package offsite

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"coffer/node/offsite/place"
)

// unfinishedFor is how long an upload may take before what it has left is swept away.
const unfinishedFor = 48 * time.Hour

// deletedAtOnce is how many segments are deleted side by side. A deletion in S3 takes two round trips, and a
// leader writes at most one segment in each, so pruning is eight times as fast as writing.
const deletedAtOnce = 16

// Retention says what a store keeps.
type Retention struct {
	// Logged is how many of the newest bases keep the segments that follow them. It is at least 1.
	Logged int
	// Expired picks the bases that are not kept, by the times at which all were made, oldest first.
	Expired func(made []time.Time) []time.Time
}

// Prune deletes what the retention does not keep, once a base has been proven. Nothing that this
// base or a later one needs is deleted, nor any claim or end mark. A deletion that is refused, as under
// an object lock, ends the work on its kind of object, and is part of the error.
func (s *Store) Prune(ctx context.Context, proven Base, keep Retention) error {
	bases, err := s.Bases(ctx)
	if err != nil {
		return err
	}
	at := slices.IndexFunc(bases, func(b Base) bool { return b.Compare(proven) == 0 })
	if at < 0 {
		return fmt.Errorf("the restore-tested base backup %s is missing, so no older backups are deleted", s.Path(proven.Name()))
	}
	oldestLogged := max(0, at+1-keep.Logged)
	made := make([]time.Time, at+1)
	for i := range made {
		made[i] = bases[i].Made
	}
	expired := keep.Expired(made)
	var kept []Base
	var failures error
	for i, b := range bases {
		if i >= oldestLogged || !slices.ContainsFunc(expired, b.Made.Equal) {
			kept = append(kept, b)
			continue
		}
		err := s.delete(ctx, b.Name())
		if err != nil {
			kept = append(kept, b)
			failures = errors.Join(failures, err)
			continue
		}
		failures = errors.Join(failures, s.delete(ctx, b.proofName()))
	}
	return errors.Join(
		failures,
		s.pruneLog(ctx, bases[oldestLogged]),
		s.pruneArchive(ctx, bases[oldestLogged], kept),
		s.Place.Sweep(ctx, time.Now().Add(-unfinishedFor)),
	)
}

// delete removes some objects at once, and returns the first failure.
func (s *Store) delete(ctx context.Context, names ...string) error {
	err := s.checkMounted(ctx)
	if err != nil {
		return err
	}
	failures := make([]error, len(names))
	var deleting sync.WaitGroup
	for i, name := range names {
		deleting.Go(func() {
			err := s.Place.Delete(ctx, name)
			if err != nil {
				failures[i] = fmt.Errorf("delete %s: %w", s.Path(name), err)
			}
		})
	}
	deleting.Wait()
	return cmp.Or(failures...)
}

// makeRoom deletes a damaged object, so that it can be written again. It leaves the name of a
// missing one alone, since one wrong answer of a server must not cost a sound object.
func (s *Store) makeRoom(ctx context.Context, name string, damage error) error {
	if errors.Is(damage, place.ErrMissing) {
		return nil
	}
	return s.delete(ctx, name)
}

// pruneLog deletes the segments before a base, oldest first, so that a failure leaves no hole beyond the few
// that were under way. It leaves the one just before the base and the last of each older epoch: those say how far a log has come.
func (s *Store) pruneLog(ctx context.Context, oldest Base) error {
	epochs, err := s.epochsIn(ctx, "log")
	if err != nil {
		return err
	}
	for _, epoch := range epochs {
		if epoch > oldest.Epoch {
			break
		}
		present, err := s.numbersAfter(ctx, epoch, 0)
		if err != nil {
			return err
		}
		end := present.highest
		if epoch == oldest.Epoch {
			end = oldest.Segment - 1
		}
		err = s.deleteSegments(ctx, epoch, present, end)
		if err != nil {
			return err
		}
	}
	return nil
}

func (s *Store) deleteSegments(ctx context.Context, epoch uint32, present *numbers, end uint64) error {
	var names []string
	for number := present.lowest; number < end; number++ {
		if present.has(number) {
			names = append(names, SegmentName(epoch, number))
		}
		if len(names) < deletedAtOnce {
			continue
		}
		err := s.delete(ctx, names...)
		if err != nil {
			return err
		}
		names = names[:0]
	}
	return s.delete(ctx, names...)
}

// pruneArchive deletes the files that were replaced before the oldest point of the log, unless a base has them on record.
func (s *Store) pruneArchive(ctx context.Context, oldestLogged Base, kept []Base) error {
	h, err := s.BaseHeader(ctx, oldestLogged)
	if err != nil || len(h.Replaced) == 0 {
		return err
	}
	needed := map[string]bool{}
	for _, b := range kept {
		h, err := s.BaseHeader(ctx, b)
		if err != nil {
			return err
		}
		for _, f := range h.Archives {
			needed[f.Name()] = true
		}
	}
	for _, file := range h.Replaced {
		if needed[file] {
			continue
		}
		err := s.delete(ctx, archiveName(file))
		if err != nil {
			return err
		}
	}
	return nil
}
