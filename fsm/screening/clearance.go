package screening

import (
	"coffer/fsm"
	"coffer/store"
)

// clearance remembers a decision that has let a hit go on. A false alarm stands under its pair, and counts for every
// subject. Any other decision stands under the pair and its subject, and counts while the entry is listed as in Set.
type clearance struct {
	Pair  string     `cbor:"1,keyasint"`
	Until store.Time `cbor:"2,keyasint"`
	Set   uint64     `cbor:"3,keyasint,omitempty" since:"4"`
}

// clearedFor is how long a clearance lasts.
const clearedFor = 365 * store.Day

// narrowVersion is the version from which only a false alarm counts beyond its own subject.
const narrowVersion = 4

var clearances = store.NewTable("screening.clearances", func(c *clearance) store.Text { return store.Text(c.Pair) }).Since(Since)

func (f *Finding) pairOf(subject store.ID) string { return f.Pair + " " + string(subject) }

// isCovered reports whether people have let a hit on a subject go on.
func isCovered(r store.Reader, subject store.ID, f *Finding, now store.Time) bool {
	cleared, _ := clearances.Get(r, store.Text(f.Pair))
	if cleared.Until > now {
		return true
	}
	allowed, _ := clearances.Get(r, store.Text(f.pairOf(subject)))
	return allowed.Until > now && f.Listed <= allowed.Set
}

// remember stores the clearances of a case that no longer stops anything.
func (c *Case) remember(ctx *fsm.Context) {
	for _, f := range c.Findings {
		made := clearance{Pair: f.Pair, Until: ctx.Now.Add(clearedFor)}
		if c.Status != WasCleared && ctx.Version >= narrowVersion {
			made.Pair = f.pairOf(c.Subject.ID)
			made.Set = StateOf(ctx).Set
		}
		clearances.Put(ctx, made)
	}
}

// narrowClearances confines to their own subjects the clearances that releases and reports have left before narrowVersion.
func narrowClearances(ctx *fsm.Context, before uint32) error {
	if before >= narrowVersion {
		return nil
	}
	var ended []Case
	for _, status := range [...]Status{WasReleased, WasReported} {
		for _, c := range Cases(ctx, status, nil) {
			ended = append(ended, c)
		}
	}
	for _, c := range ended {
		until := c.Decisions[len(c.Decisions)-1].At.Add(clearedFor)
		for _, f := range c.Findings {
			wide, _ := clearances.Get(ctx, store.Text(f.Pair))
			if wide.Until == until { // Otherwise people have cleared the pair since.
				clearances.Delete(ctx, store.Text(f.Pair))
			}
			clearances.Put(ctx, clearance{Pair: f.pairOf(c.Subject.ID), Until: until, Set: c.Set})
		}
	}
	return nil
}
