package screening

import (
	"bytes"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/store"
)

// Round screens all customers, partners and parties again. Its place is stored, so the next leader goes on there.
type Round struct {
	Basis Basis `cbor:"1,keyasint,omitempty"`
	// Since is the set whose entries need no second look. It is zero in a round with all entries.
	Since   uint64     `cbor:"2,keyasint,omitempty"`
	Place   []byte     `cbor:"3,keyasint,omitempty"` // in the leader's own form
	Checked int64      `cbor:"4,keyasint,omitempty"`
	Hits    int64      `cbor:"5,keyasint,omitempty"` // subjects with a new one
	BeganAt store.Time `cbor:"6,keyasint,omitempty"`
	EndedAt store.Time `cbor:"7,keyasint,omitempty"`
}

// Step is a part of a round.
type Step struct {
	Since   uint64 `cbor:"1,keyasint,omitempty"`
	From    []byte `cbor:"2,keyasint,omitempty"` // empty for the first
	To      []byte `cbor:"3,keyasint,omitempty"` // empty for the last
	Checked int64  `cbor:"4,keyasint,omitempty"`
}

// BasisOf is what a check made now with a version of the matcher rests on.
func BasisOf(r store.Reader, matcher int64) Basis {
	return Basis{Set: StateOf(r).Set, Matcher: matcher, Threshold: settings.ScreeningThreshold.Of(r)}
}

// nextDay is when the calendar day after that of the last full round begins.
func (s *State) nextDay(r store.Reader) store.Time {
	offset := ledger.CalendarOf(r).OffsetAt(s.FullAt) * store.Second
	return s.FullAt.Add(offset).Day().Add(store.Day - offset)
}

// NextRound returns the round that is under way or comes next, and when it is due. One with all entries is due each
// calendar day, and when the matcher or the threshold has changed.
func NextRound(r store.Reader, matcher int64, now store.Time) (next Round, due store.Time) {
	s := StateOf(r)
	next.Basis = BasisOf(r, matcher)
	last := s.Finished.Basis
	switch tomorrow := s.nextDay(r); {
	case s.Running.Basis == next.Basis:
		return s.Running, now
	case last.Matcher != matcher || last.Threshold != next.Basis.Threshold || tomorrow <= now:
		return next, now
	case last.Set == s.Set:
		return next, tomorrow
	}
	next.Since = last.Set
	return next, now
}

func (step *Step) take(ctx *fsm.Context, basis Basis, hits int) error {
	s := StateOf(ctx)
	round := s.Running
	if len(step.From) == 0 {
		round = Round{Basis: basis, Since: step.Since, BeganAt: ctx.Now}
	}
	if round.Basis != basis || round.Since != step.Since || !bytes.Equal(round.Place, step.From) {
		return ErrOutdated
	}
	round.Place = step.To
	round.Checked += step.Checked
	round.Hits += int64(hits)
	s.Running = round
	if len(step.To) > 0 {
		states.Put(ctx, s)
		return nil
	}
	round.EndedAt = ctx.Now
	s.Running = Round{}
	s.Finished = round
	s.UnscreenedSince = 0
	if round.Since == 0 {
		s.FullAt = round.BeganAt
	}
	states.Put(ctx, s)
	return recordRound(ctx, &round)
}
