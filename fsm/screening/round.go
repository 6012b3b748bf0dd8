package screening

import (
	"bytes"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/store"
)

// Round is one pass that screens all customers, partners and parties again. Its position is stored in the state, so that a
// new leader can continue from there.
type Round struct {
	Basis Basis `cbor:"1,keyasint,omitempty"`
	// Since is the set that the previous round has covered. Only list entries that were added or changed after that set are
	// matched. It is zero in a full round, which matches all entries.
	Since   uint64     `cbor:"2,keyasint,omitempty"`
	Place   []byte     `cbor:"3,keyasint,omitempty"` // the position reached, in a format that only the screener interprets
	Checked int64      `cbor:"4,keyasint,omitempty"`
	Hits    int64      `cbor:"5,keyasint,omitempty"` // the number of subjects with a new hit
	BeganAt store.Time `cbor:"6,keyasint,omitempty"`
	EndedAt store.Time `cbor:"7,keyasint,omitempty"`
}

// Step is the part of a round that one RecordChecks command reports. It advances Round.Place from From to To.
type Step struct {
	Since   uint64 `cbor:"1,keyasint,omitempty"`
	From    []byte `cbor:"2,keyasint,omitempty"` // empty in the first step
	To      []byte `cbor:"3,keyasint,omitempty"` // empty in the last step
	Checked int64  `cbor:"4,keyasint,omitempty"`
}

// BasisOf returns the basis of a check that is made now with the given version of the matcher.
func BasisOf(r store.Reader, matcher int64) Basis {
	return Basis{Set: StateOf(r).Set, Matcher: matcher, Threshold: settings.ScreeningThreshold.Of(r)}
}

// nextDay returns when the next daily round is due: at the start of the calendar day after the last full round began.
func (s *State) nextDay(r store.Reader) store.Time {
	offset := ledger.CalendarOf(r).OffsetAt(s.FullAt) * store.Second
	return s.FullAt.Add(offset).Day().Add(store.Day - offset)
}

// NextRound returns the round that is under way or comes next, and when it is due. A full round is due each calendar day,
// and when the matcher or the threshold has changed. After an import, a round against only the added and changed entries is
// due.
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
