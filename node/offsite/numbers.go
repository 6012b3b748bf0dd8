package offsite

import (
	"context"
	"strconv"

	"coffer/node/offsite/place"
)

// numbers is the set of segments that an epoch has. It takes a bit for each, since they may be millions.
type numbers struct {
	words           map[uint64]uint64
	lowest, highest uint64 // 0 for an empty set
}

func (n *numbers) add(number uint64) {
	if n.words == nil {
		n.words = map[uint64]uint64{}
		n.lowest = number
	}
	n.words[number/64] |= 1 << (number % 64)
	n.lowest = min(n.lowest, number)
	n.highest = max(n.highest, number)
}

func (n *numbers) has(number uint64) bool { return n.words[number/64]&(1<<(number%64)) != 0 }

// below returns the highest number of the set that is less than the given one, or 0.
func (n *numbers) below(number uint64) uint64 {
	if number > 1 && n.has(number-1) {
		return number - 1
	}
	var found uint64
	for word, bits := range n.words {
		for bit := uint64(0); bit < 64 && word*64+bit < number; bit++ {
			if bits&(1<<bit) != 0 {
				found = max(found, word*64+bit)
			}
		}
	}
	return found
}

// numbersAfter lists the segments of an epoch above a number.
func (s *Store) numbersAfter(ctx context.Context, epoch uint32, after uint64) (*numbers, error) {
	found := new(numbers)
	err := s.list(ctx, logFolder(epoch), padded(after), func(name string) {
		number, err := strconv.ParseUint(name, 10, 64)
		if err == nil && padded(number) == name && number > after {
			found.add(number)
		}
	})
	return found, err
}

// SegmentAfter returns the lowest number of a segment above the given one, or 0. It lists them all,
// so no hole hides any.
func (s *Store) SegmentAfter(ctx context.Context, epoch uint32, after uint64) (uint64, error) {
	found, err := s.numbersAfter(ctx, epoch, after)
	return found.lowest, err
}

// HasSegment reports whether a number is taken.
func (s *Store) HasSegment(ctx context.Context, epoch uint32, number uint64) (bool, error) {
	return s.Place.Has(ctx, SegmentName(epoch, number))
}

// FindHole returns the highest number between a base and the segment next that is missing, with the
// error that says so. It returns 0 if all are there.
func (s *Store) FindHole(ctx context.Context, b Base, next uint64) (uint64, error) {
	found, err := s.numbersAfter(ctx, b.Epoch, b.Segment-1)
	if err != nil {
		return 0, err
	}
	for number := next - 1; number >= b.Segment; number-- {
		if !found.has(number) {
			return number, s.Damaged(SegmentName(b.Epoch, number), place.ErrMissing)
		}
	}
	return 0, nil
}

// gallop returns a number from the given one on for which holds is true and is false for the next. It
// asks twice the logarithm of the distance, and takes holds to be true for the number that it starts at.
func gallop(from uint64, holds func(number uint64) (bool, error)) (uint64, error) {
	step, growing := uint64(1), true
	for step > 0 {
		found, err := holds(from + step)
		if err != nil {
			return 0, err
		}
		if found {
			from += step
		}
		growing = growing && found
		if growing {
			step *= 2
		} else {
			step /= 2
		}
	}
	return from, nil
}

// Locate returns the number of a segment from which the entries after an index can be read. It searches
// from the number lowest on, and errs towards that where a segment cannot be read.
func (s *Store) Locate(ctx context.Context, epoch uint32, index, lowest uint64) (uint64, error) {
	before, err := gallop(lowest-1, func(number uint64) (bool, error) {
		h, err := s.SegmentHeader(ctx, epoch, number)
		if IsDamage(err) {
			return false, nil
		}
		return h.Last <= index && !h.IsEnd(), err
	})
	return before + 1, err
}
