package binding

import (
	"slices"
	"strings"
)

// usualMembers is how many members of an object are sorted without an allocation.
const usualMembers = 8

// span is where a member of an object stands in the canonical form, with its name and without a comma.
type span struct {
	name       string
	start, end int
}

// byName is the order of RFC 8785, because the names of a plan are ASCII.
func byName(a, b span) int { return strings.Compare(a.name, b.name) }

// sortMembers puts the members with which canonical ends into the order of their names.
func sortMembers(canonical []byte, members []span) []byte {
	if slices.IsSortedFunc(members, byName) {
		return canonical
	}
	start := members[0].start
	end := len(canonical)
	slices.SortFunc(members, byName)
	for _, m := range members {
		canonical = append(canonical, canonical[m.start:m.end]...)
		canonical = append(canonical, ',')
	}
	copy(canonical[start:end], canonical[end:])
	return canonical[:end]
}
