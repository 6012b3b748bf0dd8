package screening

import (
	"coffer/fsm"
	"coffer/store"
)

// clearance records a decision that has let a hit pass, so that the same hit opens no new case before Until. After a false
// alarm, the key is Finding.Pair alone, and the clearance applies to every subject. After any other decision, the key also
// contains the subject's id, and the clearance applies only while the list entry is unchanged since Set.
type clearance struct {
	Pair  string     `cbor:"1,keyasint"`
	Until store.Time `cbor:"2,keyasint"`
	Set   uint64     `cbor:"3,keyasint,omitempty" since:"4"`
}

// clearedFor is how long a clearance lasts.
const clearedFor = 365 * store.Day

var clearances = store.NewTable("screening.clearances", func(c *clearance) store.Text { return store.Text(c.Pair) }).Since(Since)

func (f *Finding) pairOf(subject store.ID) string { return f.Pair + " " + string(subject) }

// isCovered reports whether a valid clearance covers a hit on a subject.
func isCovered(r store.Reader, subject store.ID, f *Finding, now store.Time) bool {
	cleared, _ := clearances.Get(r, store.Text(f.Pair))
	if cleared.Until > now {
		return true
	}
	allowed, _ := clearances.Get(r, store.Text(f.pairOf(subject)))
	return allowed.Until > now && f.Listed <= allowed.Set
}

// remember stores a clearance for each finding of a decided case that no longer stops anything.
func (c *Case) remember(ctx *fsm.Context) {
	for _, f := range c.Findings {
		made := clearance{Pair: f.Pair, Until: ctx.Now.Add(clearedFor)}
		if c.Status != WasCleared && !legacyClearsEverySubject(ctx) {
			made.Pair = f.pairOf(c.Subject.ID)
			made.Set = StateOf(ctx).Set
		}
		clearances.Put(ctx, made)
	}
}
