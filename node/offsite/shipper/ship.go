package shipper

import (
	"context"
	"errors"
	"time"

	"github.com/hashicorp/raft"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/node/offsite"
	"coffer/node/offsite/place"
)

// ship writes segments until the session ends.
func (s *session) ship(ctx context.Context) {
	var applied <-chan struct{}
	if s.config.AtOnce {
		var cancel func()
		applied, cancel = s.config.Machine.Watch()
		defer cancel()
	}
	beat := time.NewTicker(s.config.Timing.Segment)
	defer beat.Stop()
	shortest, longest := s.config.Timing.Segment/2, 4*s.config.Timing.Segment
	for backoff := shortest; ctx.Err() == nil; {
		err := s.shipAll(ctx, true)
		s.note(ctx, shipping, err)
		if err != nil {
			pause(ctx, backoff)
			backoff = min(backoff+shortest, longest)
			continue
		}
		backoff = shortest
		select {
		case <-ctx.Done():
		case <-beat.C:
		case <-applied:
		case <-s.shipNow:
		}
	}
}

// shipAll writes all entries that are applied now, and after a take-over the end mark. With mayStart
// it begins a new run where the log cannot be continued.
func (s *session) shipAll(ctx context.Context, mayStart bool) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	// In this order, so that the goal includes the alarm and everything acknowledged before it.
	superseded := s.superseded.Load()
	goal := s.config.Machine.Applied()
	for {
		err := s.findTail(ctx)
		if err != nil {
			return err
		}
		if s.tail.Last.IsEnd() {
			return s.supersede(ctx, "another site has taken over, and closed this site's log in the offsite store")
		}
		segment, err := s.nextSegment(goal, superseded)
		if errors.Is(err, errInterrupted) && mayStart && !superseded && ctx.Err() == nil {
			segment, err = s.start(), nil
		}
		if err != nil || segment == nil {
			return err
		}
		err = s.put(ctx, segment)
		if err != nil && !errors.Is(err, place.ErrExists) {
			return err
		}
	}
}

// put stores the next segment. After any error the tail is unknown and is read anew. That also covers
// a segment that was stored while its answer was lost, and one that an earlier leader was still writing.
func (s *session) put(ctx context.Context, segment *offsite.Segment) error {
	bytes := 0
	for _, e := range segment.Entries {
		bytes += len(e.Data)
	}
	began := time.Now()
	before := s.tail
	s.tail = nil
	err := s.store.PutSegment(ctx, s.epoch, before.Next, segment)
	if err != nil {
		s.size = s.size.afterFailure()
		return err
	}
	s.size = s.size.afterSuccess(bytes, time.Since(began))
	s.note(ctx, shipping, nil) // The rest of a backlog may take long, and an earlier failure no longer explains it.
	if segment.Kind == offsite.Start && before.Next > 1 {
		s.config.Logger.Warn("the offsite store has a gap, and a new base begins a new range", "after", before.Last.Last, "to", segment.Last)
	}
	s.setTail(offsite.Tail{Next: before.Next + 1, Last: segment.Header})
	return nil
}

func (s *session) setTail(tail offsite.Tail) {
	s.tail = &tail
	s.advance(func(p *progress) {
		p.next = tail.Next
		p.ended = tail.Last.IsEnd()
		if tail.Last.Last != offsite.Unknown {
			p.shipped = tail.Last.Last
		}
		if tail.Damage != nil {
			p.barrier = tail.Next - 1
		}
		if tail.Last.Run.Origin == 0 {
			p.barrier = max(p.barrier, tail.Last.Run.Segment)
		}
	})
}

// findTail reads where the store's log ends, unless that is known.
func (s *session) findTail(ctx context.Context) error {
	if s.forked != nil || s.tail != nil {
		return s.forked
	}
	tail, err := s.store.Tail(ctx, s.epoch, max(s.progress().next, 1)-1)
	if err != nil {
		return err
	}
	bases, err := s.store.BasesOf(ctx, s.epoch)
	if err != nil {
		return err
	}
	if s.hasDivergedDigest(tail.Last) {
		tail = offsite.Tail{Next: tail.Next, Damage: s.store.Damaged(offsite.SegmentName(s.epoch, tail.Next-1), errDivergedLeader)}
	}
	switch {
	case tail.Damage != nil:
		err = s.raiseDamage(ctx, tail.Damage)
	case tail.Next > 1 && !tail.Last.IsEnd():
		err = s.checkHistory(ctx, tail)
	}
	if err != nil {
		return err
	}
	if len(bases) > 0 && s.progress().next == 0 { // Later this leader knows better, since it may have found one unsound.
		s.advance(func(p *progress) { p.base = bases[len(bases)-1] })
	}
	s.setTail(tail)
	return nil
}

var errDivergedLeader = errors.New("the leader that wrote this segment had computed a different state from the same log entries")

// hasDivergedDigest reports whether a segment ends with this node's own entry, but with another digest.
// That is no other history. No replay passes such a segment, so the log goes on with a new base.
func (s *session) hasDivergedDigest(h offsite.Header) bool {
	digest, known := s.config.Machine.DigestAt(h.Last)
	if !known || h.IsEnd() || h.Digest == [32]byte{} || h.Digest == digest {
		return false
	}
	entry, err := s.config.Entry(h.Last)
	if err != nil {
		return false
	}
	at, err := fsm.TimeOfEntry(entry.Data)
	return err == nil && entry.Term == h.Term && at == h.Time
}

var errInterrupted = errors.New("the log of the offsite store cannot be continued, and needs a new base backup")

// nextSegment returns the segment that follows the tail, or nil if none is due.
func (s *session) nextSegment(goal uint64, superseded bool) (*offsite.Segment, error) {
	last := s.tail.Last
	switch {
	case last.Kind == 0:
		return nil, errInterrupted
	case last.Last < goal:
		return s.gather(goal)
	case superseded:
		return &offsite.Segment{Header: last.Next(offsite.Ended)}, nil
	}
	return nil, nil
}

// gather reads the entries after the tail from the Raft log, up to the goal or the size of a segment.
func (s *session) gather(goal uint64) (*offsite.Segment, error) {
	segment := &offsite.Segment{Header: s.tail.Last.Next(offsite.Entries)}
	var lastCommand *raft.Log
	for index, bytes := segment.After+1, 0; index <= goal && bytes < int(s.size) && len(segment.Entries) < offsite.MaxSegmentEntries; index++ {
		entry, err := s.config.Entry(index)
		if errors.Is(err, cluster.ErrTruncated) {
			return nil, errInterrupted
		}
		if err != nil {
			return nil, err
		}
		if entry.Type != raft.LogCommand && entry.Type != raft.LogConfiguration {
			continue // The machine never sees Raft's own entries.
		}
		if entry.Type == raft.LogCommand {
			lastCommand = entry
		}
		segment.Entries = append(segment.Entries, offsite.Entry{Index: index, Term: entry.Term, IsMembership: entry.Type == raft.LogConfiguration, Data: entry.Data})
		bytes += len(entry.Data)
	}
	if len(segment.Entries) == 0 { // The goal is the index of a state that was installed.
		return nil, errInterrupted
	}
	return segment, s.describeEnd(segment, lastCommand)
}

// describeEnd fills in what the header says of the last entry. Only commands change digest and time.
func (s *session) describeEnd(segment *offsite.Segment, lastCommand *raft.Log) (err error) {
	last := segment.Entries[len(segment.Entries)-1]
	segment.Last = last.Index
	segment.Term = last.Term
	if s.term.Term != last.Term {
		v := s.config.DB.Latest()
		s.term, _ = fsm.TermOf(v, last.Term)
		v.Close()
	}
	segment.TermBegan = 0
	if s.term.Index <= last.Index {
		segment.TermBegan = s.term.Time
	}
	if lastCommand == nil {
		return nil
	}
	digest, known := s.config.Machine.DigestAt(lastCommand.Index)
	if !known {
		digest = [32]byte{}
	}
	segment.Digest = digest
	segment.Time, err = fsm.TimeOfEntry(lastCommand.Data)
	return err
}

// start returns the first segment of a new run, which begins at the present state.
func (s *session) start() *offsite.Segment {
	v := s.config.DB.Latest()
	defer v.Close()
	applied := v.Applied()
	term, _ := fsm.TermOf(v, applied.Term)
	return &offsite.Segment{Header: offsite.Header{
		Kind:      offsite.Start,
		After:     applied.Index,
		Last:      applied.Index,
		Before:    applied.Digest,
		Digest:    applied.Digest,
		Time:      applied.Clock,
		Term:      applied.Term,
		TermBegan: term.Time,
		Run:       offsite.Run{Segment: s.tail.Next, Index: applied.Index},
	}}
}
