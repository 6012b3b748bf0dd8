package screener

import (
	"coffer/fsm/screening"
	"coffer/store"
)

// listings has the set in which each entry was last added or changed. The entry "" stands for all of a list.
type listings map[listedEntry]uint64

type listedEntry struct{ list, id string }

func listingsOf(r store.Reader, set uint64) listings {
	all := listings{}
	for earlier := uint64(1); earlier <= set; earlier++ {
		v, _ := screening.VersionAt(r, earlier)
		if v.AllFresh {
			all[listedEntry{list: v.List}] = earlier
		}
		for _, id := range v.Fresh {
			all[listedEntry{v.List, id}] = earlier
		}
	}
	return all
}

// since returns the set since which an entry has stood on its list as it is.
func (l listings) since(list, id string) uint64 {
	return max(l[listedEntry{list: list}], l[listedEntry{list, id}])
}

// freshSince returns which entries were added or changed after a set. It is nil for the set zero, after which all were.
func (l listings) freshSince(set uint64) func(list, id string) bool {
	if set == 0 {
		return nil
	}
	return func(list, id string) bool { return l.since(list, id) > set }
}
