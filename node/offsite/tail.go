package offsite

import (
	"context"
	"errors"
	"time"

	"coffer/node/offsite/place"
)

// Tail is the end of an epoch's log.
type Tail struct {
	Next uint64 // the number of the next segment
	Last Header // of the segment before that; zero if there is none, or if it is damaged
	// Damage says why the last segment cannot be read, and is otherwise nil.
	Damage error
}

// Tail finds the end of an epoch's log. The caller names a number that is known to have been taken,
// or 0. No number up to that one or before a base is given out again, even if its segment is lost.
func (s *Store) Tail(ctx context.Context, epoch uint32, taken uint64) (Tail, error) {
	bases, err := s.BasesOf(ctx, epoch)
	if err != nil {
		return Tail{}, err
	}
	for _, b := range bases {
		taken = max(taken, b.Segment-1)
	}
	// Galloping spares a new leader the listing of a day's segments. The listing then sees past holes.
	last, err := gallop(taken, func(number uint64) (bool, error) { return s.HasSegment(ctx, epoch, number) })
	if err != nil {
		return Tail{}, err
	}
	later, err := s.numbersAfter(ctx, epoch, last)
	if err != nil {
		return Tail{}, err
	}
	last = max(last, later.highest)
	if last == 0 {
		return Tail{Next: 1}, nil
	}
	segment, err := s.Segment(ctx, epoch, last)
	if IsDamage(err) {
		return Tail{Next: last + 1, Damage: err}, nil
	}
	if err != nil {
		return Tail{}, err
	}
	return Tail{Next: last + 1, Last: segment.Header}, nil
}

// endPoll is the pause between two looks for an end mark.
const endPoll = 100 * time.Millisecond

// End returns the end mark of an epoch. It waits for that of the epoch's own leader until a time, and
// then writes one itself. No segment can follow a mark, so the old site acknowledges nothing more
// under --offsite-wait, and learns that it is superseded.
func (s *Store) End(ctx context.Context, epoch uint32, until time.Time) (Header, error) {
	tail := Tail{Next: 1}
	for {
		var err error
		tail, err = s.Tail(ctx, epoch, tail.Next-1)
		if err != nil || tail.Last.IsEnd() {
			return tail.Last, err
		}
		if time.Now().Before(until) {
			err = s.awaitSegment(ctx, epoch, tail.Next, until)
			if err != nil {
				return Header{}, err
			}
			continue
		}
		mark := &Segment{Header: Header{Kind: ShutOut, After: Unknown, Last: Unknown}}
		if tail.Last.Kind != 0 {
			mark.Header = tail.Last.Next(ShutOut)
		}
		err = s.PutSegment(ctx, epoch, tail.Next, mark)
		if err == nil {
			return mark.Header, nil
		}
		if !errors.Is(err, place.ErrExists) && !s.wasTaken(ctx, epoch, tail.Next) {
			return Header{}, err
		}
	}
}

// awaitSegment returns when a number is taken, or a time has come.
func (s *Store) awaitSegment(ctx context.Context, epoch uint32, number uint64, until time.Time) error {
	for time.Now().Before(until) {
		select {
		case <-time.After(min(endPoll, time.Until(until))):
		case <-ctx.Done():
			return context.Cause(ctx)
		}
		has, err := s.HasSegment(place.SkipHidden(ctx), epoch, number)
		if has || err != nil {
			return err
		}
	}
	return nil
}

// wasTaken looks whether a number has a segment after a call that may have lost its answer or a race.
func (s *Store) wasTaken(ctx context.Context, epoch uint32, number uint64) bool {
	has, err := s.HasSegment(ctx, epoch, number)
	return has && err == nil
}

// Begin writes the first segment of an epoch that a take-over has claimed. The header says at which
// state of which epoch it goes on. Begin refuses if a later take-over has ended the epoch already.
func (s *Store) Begin(ctx context.Context, epoch uint32, opening Header) error {
	err := s.PutSegment(ctx, epoch, 1, &Segment{Header: opening})
	if err == nil || !errors.Is(err, place.ErrExists) && !s.wasTaken(ctx, epoch, 1) {
		return err
	}
	held, err := s.SegmentHeader(ctx, epoch, 1)
	if err != nil || held == opening {
		return err
	}
	return refused(nil, "a later site failover has replaced this one (epoch %d) in the offsite store %s; continue with the site that took over last", epoch, s.Location)
}

// Origin returns the point of an earlier epoch from which a take-over began an epoch. It reports
// false for an epoch that began otherwise, or whose first segment has expired.
func (s *Store) Origin(ctx context.Context, epoch uint32) (Position, bool, error) {
	h, err := s.SegmentHeader(ctx, epoch, 1)
	if errors.Is(err, place.ErrMissing) {
		return Position{}, false, nil
	}
	return Position{Epoch: h.Run.Origin, Index: h.Run.Index}, err == nil && h.Run.Origin != 0, err
}
