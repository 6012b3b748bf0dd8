package history

import (
	"fmt"

	"coffer/fsm"
	"coffer/ledgerchain"
	"coffer/store"
)

// Module is the domain for the list of all domains. It has no commands: those of others record.
func Module() fsm.Module {
	return fsm.Module{
		Name:       "history",
		Tables:     fsm.Tables{Unbound: []store.Shape{events, heads, marks}},
		Invariants: []fsm.Invariant{{Name: "the events of an object follow each other", Check: trailsWhole}},
	}
}

func trailsWhole(v *store.View) error {
	ends := map[store.ID]Trail{}
	for number := range Length(v) {
		e := At(v, number)
		if e.Kind.Aggregate() == "" || e.Height > ledgerchain.Size(v) {
			return fmt.Errorf("event %d has an unknown kind or chain entry: %q, %d", number, e.Kind, e.Height)
		}
		if end := ends[e.Object]; e.Before != end.Last || e.Sequence != end.Count+1 {
			return fmt.Errorf("event %d of %s does not follow event %d", e.Sequence, e.Object, end.Count)
		}
		ends[e.Object] = Trail{number + 1, e.Sequence}
		if e.Sequence%markEvery != 0 {
			continue
		}
		if mark, _ := marks.Get(v, store.PairOf(e.Object, store.Uint64(e.Sequence))); mark.Trail != ends[e.Object] {
			return fmt.Errorf("event %d of %s is not marked", e.Sequence, e.Object)
		}
	}
	for _, h := range heads.Scan(v, store.All{}, nil) {
		if h.Trail != ends[h.Object] {
			return fmt.Errorf("the events of %s end at %v, not at %v", h.Object, ends[h.Object], h.Trail)
		}
	}
	return nil
}
