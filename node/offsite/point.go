package offsite

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"coffer/store"
)

// Position is an entry of the log, as the header Coffer-Index names it.
type Position struct {
	Epoch uint32
	Index uint64
}

func (p Position) String() string { return fmt.Sprintf("%d:%d", p.Epoch, p.Index) }

// MarshalText writes the position as Coffer-Index does.
func (p Position) MarshalText() ([]byte, error) { return []byte(p.String()), nil }

// Compare orders positions by epoch, and then by index.
func (p Position) Compare(other Position) int {
	return cmp.Or(cmp.Compare(p.Epoch, other.Epoch), cmp.Compare(p.Index, other.Index))
}

// Point is how far an operator wants a restore to go: to an entry, to an instant, or, if it is zero, to the end.
type Point struct {
	Entry   Position
	Instant time.Time
}

// ParsePoint reads EPOCH:INDEX or an instant of RFC 3339.
func ParsePoint(text string) (Point, error) {
	text = strings.TrimSpace(text)
	instant, err := time.Parse(time.RFC3339, strings.ToUpper(strings.Replace(text, " ", "T", 1)))
	if err == nil && !instant.IsZero() {
		return Point{Instant: instant}, nil
	}
	before, after, _ := strings.Cut(text, ":")
	epoch, badEpoch := strconv.ParseUint(before, 10, 32)
	index, badIndex := strconv.ParseUint(after, 10, 63)
	if badEpoch != nil || badIndex != nil || epoch == 0 {
		return Point{}, fmt.Errorf("%.60q is neither a log position (EPOCH:INDEX) like 1:812 nor a time with a time zone like 2027-01-31T09:30:00Z", text)
	}
	return Point{Entry: Position{Epoch: uint32(epoch), Index: index}}, nil
}

func (p Point) String() string {
	if p.Instant.IsZero() {
		return p.Entry.String()
	}
	return p.Instant.Format(time.RFC3339Nano)
}

// ToTheEnd is the index of a goal that is the end of its epoch, wherever that is by then.
const ToTheEnd = math.MaxUint64

// Goal is where a replay stops: at a position, or before the first entry after an instant.
type Goal struct {
	Position
	Instant store.Time // 0 for none
}

// Admits reports whether a state of the goal's epoch has not passed the goal.
func (g Goal) Admits(index uint64, clock store.Time) bool {
	return index <= g.Index && (g.Instant == 0 || clock <= g.Instant)
}

// Resolve turns a point into a goal. It refuses one outside the ranges with ErrOutside, unless a
// missing object is the cause of that.
func (s *Store) Resolve(ctx context.Context, p Point) (Goal, error) {
	if p == (Point{}) {
		return s.EndBefore(ctx, math.MaxUint32)
	}
	ranges, err := s.Ranges(ctx)
	if err != nil {
		return Goal{}, err
	}
	for i, r := range slices.Backward(ranges) {
		if !r.beginsBy(p) {
			continue
		}
		goal, within := r.goalOf(p, i+1 < len(ranges))
		if within {
			return goal, nil
		}
		if r.isBrokenBefore(p) {
			return Goal{}, r.damage
		}
		break
	}
	return Goal{}, refused(ErrOutside, "%s is outside what the offsite store %s can restore: %s", p, s.Location, describe(ranges))
}

func (r *Range) beginsBy(p Point) bool {
	if p.Instant.IsZero() {
		return r.From.Epoch == p.Entry.Epoch && r.From.Index <= p.Entry.Index
	}
	return !r.FromTime.After(p.Instant)
}

// goalOf also accepts an instant between the end of an epoch and the next range, since nothing was
// written then. After the newest range nobody knows that.
func (r *Range) goalOf(p Point, hasSuccessor bool) (goal Goal, within bool) {
	if p.Instant.IsZero() {
		return Goal{Position: p.Entry}, p.Entry.Index <= r.To.Index
	}
	within = !p.Instant.After(r.ToTime) || r.endsEpoch && hasSuccessor
	return Goal{Position: r.To, Instant: store.TimeOf(p.Instant)}, within
}

func (r *Range) isBrokenBefore(p Point) bool {
	if r.damage == nil {
		return false
	}
	if p.Instant.IsZero() {
		return p.Entry.Index <= r.beyond.Last
	}
	return r.beyond.Last == Unknown || store.TimeOf(p.Instant) <= r.beyond.Time
}

func describe(ranges []Range) string {
	if len(ranges) == 0 {
		return "the offsite store has no base backup yet"
	}
	newest := ranges[len(ranges)-1]
	return fmt.Sprintf("the newest restorable range is %s to %s, from %s to %s; coffer backup status lists all ranges",
		newest.From, newest.To, newest.FromTime.Format(time.RFC3339Nano), newest.ToTime.Format(time.RFC3339Nano))
}

// ErrEmpty is the cause of the refusal to restore from a store that no cluster has shipped to.
var ErrEmpty = errors.New("it holds nothing yet")

// EndBefore returns the end of the newest epoch below the given one. It passes over an epoch that
// was only claimed, as by a take-over that was interrupted.
func (s *Store) EndBefore(ctx context.Context, limit uint32) (Goal, error) {
	epochs, err := s.Epochs(ctx)
	if err != nil {
		return Goal{}, err
	}
	for _, epoch := range slices.Backward(epochs) {
		if epoch >= limit {
			continue
		}
		used, err := s.isUsed(ctx, epoch)
		if err != nil || used {
			return Goal{Position: Position{Epoch: epoch, Index: ToTheEnd}}, err
		}
	}
	return Goal{}, refused(ErrEmpty, "the offsite store %s holds no base backup yet: start the nodes with --offsite, so that the leader writes one", s.Location)
}

// isUsed reports whether an epoch has a base, or any segment but a lone end mark.
func (s *Store) isUsed(ctx context.Context, epoch uint32) (bool, error) {
	bases, err := s.BasesOf(ctx, epoch)
	if err != nil || len(bases) > 0 {
		return true, err
	}
	tail, err := s.Tail(ctx, epoch, 0)
	isLoneMark := tail.Next == 2 && tail.Last.IsEnd()
	return tail.Next > 1 && !isLoneMark, err
}
