package offsite

import (
	"context"
	"slices"
	"time"

	"coffer/node/offsite/place"
)

// Range is a stretch of one epoch in which every entry can be restored.
type Range struct {
	From     Position  `json:"from"`
	To       Position  `json:"to"`
	FromTime time.Time `json:"fromTime"`
	ToTime   time.Time `json:"toTime"`

	endsEpoch bool   // the epoch has no later entry
	damage    error  // the missing or damaged object at which it ends, if it does
	beyond    Header // the last one of the epoch
}

// stretch is a row of segments of one run, with no number missing.
type stretch struct {
	first, last uint64
	from, to    Header // of those two
}

// Ranges returns what can be restored, oldest first. It judges by names and by a few headers, so it
// sees a missing segment, but not one that is damaged inside a range.
func (s *Store) Ranges(ctx context.Context) ([]Range, error) {
	epochs, err := s.Epochs(ctx)
	if err != nil {
		return nil, err
	}
	ranges := []Range{}
	for _, epoch := range epochs {
		ranges, err = s.appendRanges(ctx, ranges, epoch)
		if err != nil {
			return nil, err
		}
	}
	return ranges, nil
}

// LastEntry returns the newest entry that any segment has, whether or not it can be restored. Its index is 0 if none is known.
func (s *Store) LastEntry(ctx context.Context) (Position, error) {
	epochs, err := s.Epochs(ctx)
	if err != nil {
		return Position{}, err
	}
	for _, epoch := range slices.Backward(epochs) {
		tail, err := s.Tail(ctx, epoch, 0)
		if err != nil {
			return Position{}, err
		}
		if tail.Last.Last != 0 && tail.Last.Last != Unknown {
			return Position{Epoch: epoch, Index: tail.Last.Last}, nil
		}
	}
	return Position{}, nil
}

// survey is what is known of one epoch's log.
type survey struct {
	*Store
	epoch     uint32
	present   *numbers
	stretches []stretch // oldest first
}

func (s *Store) appendRanges(ctx context.Context, ranges []Range, epoch uint32) ([]Range, error) {
	// Bases are listed first. So the listing of segments has all that were there when a base was made.
	bases, err := s.BasesOf(ctx, epoch)
	if err != nil {
		return nil, err
	}
	log := &survey{Store: s, epoch: epoch}
	err = log.read(ctx)
	if err != nil {
		return nil, err
	}
	if len(log.stretches) > 0 && log.stretches[0].continues(ranges) {
		opening := log.stretches[0].from
		ranges = append(ranges, log.rangeFrom(opening.Last, opening.Time.Std(), 2, false))
	}
	for i, b := range bases {
		if covers(ranges, b.Position) {
			continue
		}
		h, err := s.BaseHeader(ctx, b)
		if IsDamage(err) {
			continue
		}
		if err != nil {
			return nil, err
		}
		mayHaveExpired := i+1 < len(bases) || log.present.lowest == log.present.highest
		ranges = append(ranges, log.rangeFrom(b.Index, h.Time.Std(), b.Segment, mayHaveExpired))
	}
	return ranges, nil
}

func covers(ranges []Range, p Position) bool {
	return slices.ContainsFunc(ranges, func(r Range) bool { return r.From.Compare(p) <= 0 && p.Compare(r.To) <= 0 })
}

// continues reports whether a take-over opened the stretch at a point that can be restored.
func (s *stretch) continues(earlier []Range) bool {
	run := s.from.Run
	return s.first == 1 && run.Origin != 0 && covers(earlier, Position{Epoch: run.Origin, Index: run.Index})
}

// read walks back from the last segment. Each header names the start of its run, so two headers
// describe a whole stretch.
func (s *survey) read(ctx context.Context) (err error) {
	s.present, err = s.numbersAfter(ctx, s.epoch, 0)
	if err != nil {
		return err
	}
	for number := s.present.highest; number > 0; number = s.present.below(number) {
		to, err := s.SegmentHeader(ctx, s.epoch, number)
		if IsDamage(err) || err == nil && to.Last == Unknown {
			continue
		}
		if err != nil {
			return err
		}
		found, err := s.stretchTo(ctx, number, to)
		if err != nil {
			return err
		}
		s.stretches = slices.Insert(s.stretches, 0, found)
		number = found.first
	}
	return nil
}

func (s *survey) stretchTo(ctx context.Context, last uint64, to Header) (stretch, error) {
	found := stretch{first: last, last: last, from: to, to: to}
	for found.first > to.Run.Segment && s.present.has(found.first-1) {
		found.first--
	}
	for ; found.first < last; found.first++ {
		from, err := s.SegmentHeader(ctx, s.epoch, found.first)
		if !IsDamage(err) {
			found.from = from
			return found, err
		}
	}
	return found, nil
}

// rangeFrom returns the range that begins with a state. The entries after that state are not in a
// segment before the number next.
func (s *survey) rangeFrom(index uint64, clock time.Time, next uint64, mayHaveExpired bool) Range {
	from := Position{Epoch: s.epoch, Index: index}
	r := Range{From: from, To: from, FromTime: clock, ToTime: clock}
	for _, found := range s.stretches {
		if found.from.After > r.To.Index {
			continue
		}
		next = max(next, found.last+1)
		if found.to.Last > r.To.Index { // A base may be ahead of the log.
			r.To.Index = found.to.Last
			r.ToTime = time.UnixMicro(max(r.ToTime.UnixMicro(), int64(found.to.Time))).UTC()
		}
	}
	r.endsEpoch = next > s.present.highest
	isExpired := mayHaveExpired && next < s.present.lowest
	followsGap := slices.ContainsFunc(s.stretches, func(later stretch) bool { return later.first == next })
	if !r.endsEpoch && !isExpired && !followsGap {
		r.beyond = s.lastHeader()
		r.damage = s.damageAt(next)
	}
	return r
}

// lastHeader returns that of the epoch's last segment. Its Last is Unknown if that cannot be read.
func (s *survey) lastHeader() Header {
	count := len(s.stretches)
	if count == 0 || s.stretches[count-1].last != s.present.highest {
		return Header{Last: Unknown}
	}
	return s.stretches[count-1].to
}

// damageAt describes a segment that belongs to no stretch.
func (s *survey) damageAt(number uint64) error {
	cause := errAltered
	if !s.present.has(number) {
		cause = place.ErrMissing
	}
	return s.Damaged(SegmentName(s.epoch, number), cause)
}
