package content

import (
	"fmt"
	"maps"
	"slices"

	"coffer/fsm/product/virtuoz/history"
	"coffer/store"
)

const versionFact = "version"

// Replay compares the versions of a document with what its events lead to.
func (d Document) Replay(r store.Reader) *history.Replay {
	p := history.TrailOf(r, d.Name.ID()).Replay(r)
	states, live := map[int64]Status{}, int64(0)
	for _, e := range p.Events {
		number, status := e.Fact(versionFact).Number, Status(e.Status)
		switch status {
		case Published:
			if live != 0 {
				states[live] = Superseded
			}
			live = number
		case Archived:
			live = 0
		}
		states[number] = status
	}
	for _, number := range slices.Sorted(maps.Keys(states)) {
		v, _ := d.Version(r, number)
		p.Compare(fmt.Sprint("status of version ", number), string(states[number]), string(v.Status))
	}
	if p.Whole {
		p.Compare("latest_version", fmt.Sprint(len(states)), fmt.Sprint(d.Latest))
		p.Compare("published_version", fmt.Sprint(live), fmt.Sprint(d.Live.Number))
	}
	return p
}
