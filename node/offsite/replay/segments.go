package replay

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"github.com/hashicorp/raft"

	"coffer/fsm"
	"coffer/node/offsite"
	"coffer/node/offsite/place"
)

// ErrGap is wrapped by the error about entries that a leader had truncated before it could ship them.
// A later base leads past them.
var ErrGap = errors.New("the log has a gap")

// run applies segments until the goal is reached. With thorough it takes a missing segment for the
// end only after a listing has shown that none follows.
func (r *Replay) run(ctx context.Context, goal offsite.Goal, thorough bool) error {
	err := r.locate(ctx)
	if err != nil {
		return err
	}
	expectedEnd := sync.OnceValue(func() uint64 { return r.expectedEnd(ctx, goal, thorough) }) // An idle log needs none.
	ahead := newReadAhead(ctx, r.options.Store, r.epoch)
	defer ahead.close()
	for r.At().Index < goal.Index {
		segment, err := ahead.get(r.next)
		if offsite.IsDamage(err) {
			segment, err = r.pass(ctx, err, goal, thorough)
		}
		if offsite.IsDamage(err) {
			return fmt.Errorf("%w; the last entry that can be restored before it is %s", err, r.At())
		}
		if err != nil || segment == nil {
			return err
		}
		reached, err := r.apply(segment, goal)
		if err != nil || reached {
			return err
		}
		r.next++
		total := expectedEnd()
		if r.At().Index > total { // The log has grown meanwhile.
			total = 0
		}
		r.options.Progress("replay", r.At().Index, total)
	}
	return r.err()
}

// expectedEnd is the index against which progress is shown. It decides nothing, so a failure only makes it 0.
func (r *Replay) expectedEnd(ctx context.Context, goal offsite.Goal, thorough bool) uint64 {
	if goal.Index != offsite.ToTheEnd {
		return goal.Index
	}
	if !thorough {
		return 0
	}
	tail, err := r.options.Store.Tail(ctx, r.epoch, r.next-1)
	if err != nil || tail.Last.Last == offsite.Unknown {
		return 0
	}
	return tail.Last.Last
}

// locate finds the next segment for a state that an earlier replay has left.
func (r *Replay) locate(ctx context.Context) error {
	if r.next > 0 {
		return nil
	}
	index := r.At().Index
	bases, err := r.options.Store.BasesOf(ctx, r.epoch)
	if err != nil {
		return err
	}
	lowest := uint64(1)
	for _, b := range bases {
		if b.Index <= index {
			lowest = b.Segment
		}
	}
	r.next, err = r.options.Store.Locate(ctx, r.epoch, index, lowest)
	if err != nil {
		r.next = 0
	}
	return err
}

// pass deals with a segment that is missing or damaged. It returns the segment with which the replay
// can go on, nil at the end of the log, or the damage if the goal needs what is lost.
func (r *Replay) pass(ctx context.Context, damage error, goal offsite.Goal, thorough bool) (*offsite.Segment, error) {
	s := r.options.Store
	isMissing := errors.Is(damage, place.ErrMissing)
	later, err := r.laterSegment(ctx, isMissing, thorough)
	switch {
	case err != nil:
		return nil, err
	case later == 0 && isMissing && goal.Index == offsite.ToTheEnd:
		return nil, nil
	}
	segment, err := s.Segment(ctx, r.epoch, r.next) // It may have been written since the first look.
	if !offsite.IsDamage(err) || later == 0 || r.options.Strict {
		return segment, err
	}
	segment, failure := s.Segment(ctx, r.epoch, later)
	if failure != nil && !offsite.IsDamage(failure) {
		return nil, failure
	}
	if failure != nil || segment.After > r.At().Index {
		return nil, err
	}
	r.next = later // The state has all entries of what is lost.
	return segment, nil
}

// laterSegment returns the number of the first segment after the one to read, or 0. It returns that of a
// missing segment itself if a listing has it, so that no single answer of a server ends a replay.
func (r *Replay) laterSegment(ctx context.Context, isMissing, thorough bool) (uint64, error) {
	has, err := r.options.Store.HasSegment(ctx, r.epoch, r.next+1)
	switch {
	case has:
		return r.next + 1, nil
	case err != nil:
		return 0, err
	case !isMissing:
		return r.options.Store.SegmentAfter(ctx, r.epoch, r.next)
	case thorough:
		return r.options.Store.SegmentAfter(ctx, r.epoch, r.next-1)
	}
	return 0, nil
}

// apply applies the entries of a segment that the state lacks and the goal admits. It reports
// whether nothing more is to be read: the goal lies inside the segment, or that is an end mark.
func (r *Replay) apply(segment *offsite.Segment, goal offsite.Goal) (reached bool, err error) {
	index := r.At().Index
	if segment.IsEnd() {
		return true, r.checkEnd(segment, goal)
	}
	if segment.After > index {
		return false, r.interruption(segment)
	}
	r.compare(segment.After, segment.Before)
	for _, e := range segment.Entries {
		if e.Index <= index {
			continue
		}
		admitted, err := r.applyEntry(e, goal)
		if err != nil || !admitted {
			return true, err
		}
	}
	r.compare(segment.Last, segment.Digest)
	return false, r.err()
}

func (r *Replay) applyEntry(e offsite.Entry, goal offsite.Goal) (admitted bool, err error) {
	log := &raft.Log{Index: e.Index, Term: e.Term, Type: raft.LogConfiguration, Data: e.Data}
	clock := r.clock
	if !e.IsMembership {
		log.Type = raft.LogCommand
		clock, err = fsm.TimeOfEntry(e.Data)
	}
	if err != nil {
		return false, r.damaged(fmt.Errorf("entry %d: %w", e.Index, err))
	}
	if r.err() != nil || !goal.Admits(e.Index, clock) {
		return false, r.err()
	}
	r.machine.Apply(log)
	r.clock = clock
	return true, r.err()
}

// checkEnd makes sure that an end mark comes where the state is, and not before the goal.
func (r *Replay) checkEnd(mark *offsite.Segment, goal offsite.Goal) error {
	index := r.At().Index
	if mark.After > index && mark.After != offsite.Unknown || goal.Index != offsite.ToTheEnd {
		return r.damaged(fmt.Errorf("this log segment marks where a site failover ended the log, but entries before it are missing: the log reaches only entry %d", index))
	}
	return nil
}

func (r *Replay) interruption(segment *offsite.Segment) error {
	index := r.At().Index
	if segment.Kind != offsite.Start {
		return r.damaged(fmt.Errorf("this log segment begins after entry %d, but the log before it ends at entry %d", segment.After, index))
	}
	return r.damaged(fmt.Errorf("%w from entry %d to %d, and there is no later base backup yet; --until %s restores everything before the gap", ErrGap, index+1, segment.Last, r.At()))
}

// compare ends the replay permanently if the state is at an index and has another digest than the leader had there.
func (r *Replay) compare(index uint64, digest [32]byte) {
	if index == r.At().Index && digest != [32]byte{} && digest != r.Applied().Digest {
		r.diverged(index)
	}
}

func (r *Replay) diverged(index uint64) {
	r.fail(r.damaged(fmt.Errorf("replaying the log gives a different state at entry %d than the leader had", index)))
}

// damaged returns an error about the segment that is being read.
func (r *Replay) damaged(cause error) error {
	return r.options.Store.Damaged(offsite.SegmentName(r.epoch, r.next), cause)
}
