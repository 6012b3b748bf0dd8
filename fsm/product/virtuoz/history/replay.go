package history

import (
	"slices"
	"strconv"

	"coffer/store"
)

// MaxReplayed is how many events of an object one replay reads: the latest.
const MaxReplayed = 20_000

// Replay compares what the events of an object lead to with what is stored. The object's
// domain says what they mean.
type Replay struct {
	Events      []Event // oldest first
	Whole       bool    // none is left out, so that sums can be compared
	Differences []Difference
}

// Difference is one value on which events and state disagree.
type Difference struct {
	Field, Replayed, Stored string
}

// Replay reads the events of a trail, and notes if some are missing.
func (t Trail) Replay(r store.Reader) *Replay {
	count := min(t.Count, MaxReplayed)
	p := &Replay{Events: t.Page(r, t.Count-count, MaxReplayed), Whole: count == t.Count}
	p.Compare("events", strconv.Itoa(len(p.Events)), strconv.FormatUint(count, 10))
	return p
}

// Compare notes two values that are not equal.
func (p *Replay) Compare(field, replayed, stored string) {
	if replayed != stored {
		p.Differences = append(p.Differences, Difference{field, replayed, stored})
	}
}

// Latest returns the last event of a kind, or an empty one. It is false where that event
// may be among those left out.
func (p *Replay) Latest(kind Kind) (e Event, known bool) {
	for _, e := range slices.Backward(p.Events) {
		if e.Kind == kind {
			return e, true
		}
	}
	return Event{}, p.Whole
}
