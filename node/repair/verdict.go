package repair

import (
	"bytes"
	"slices"

	"coffer/cluster"
)

// verdict is what the voters' digests of one entry say about this node.
type verdict int

const (
	unknown   verdict = iota // Too few know the entry, and none of them differs.
	unanimous                // All voters have this node's digest.
	upheld                   // A majority has it.
	disputed                 // Somebody differs, and no majority decides.
	outvoted                 // A majority has another one.
)

// decide compares a node's opinion with those of all other voters. A majority is one of all voters, so silence is never agreement.
// While a dispute is open, a silent voter may be the one that differs.
func decide(own cluster.Opinion, votes, isOpen bool, others []cluster.Opinion) verdict {
	voters := slices.Clone(others)
	if votes {
		voters = append(voters, own)
	}
	all, majority := len(voters), len(voters)/2+1
	known := slices.DeleteFunc(slices.Clone(voters), func(o cluster.Opinion) bool { return len(o.Digest) == 0 })
	differs := func(o cluster.Opinion) bool { return !bytes.Equal(o.Digest, own.Digest) }
	switch {
	case len(others) == 0:
		return unknown
	case slices.ContainsFunc(known, differs), isOpen && len(known) < all:
		return decideDispute(own, voters, majority)
	case len(known) == all:
		return unanimous
	case len(known) >= majority:
		return upheld
	}
	return unknown
}

func decideDispute(own cluster.Opinion, voters []cluster.Opinion, majority int) verdict {
	// Between two programs, the more common one may be the one with the bug.
	if slices.ContainsFunc(voters, func(o cluster.Opinion) bool { return o.Program != own.Program }) {
		return disputed
	}
	count := map[string]int{}
	for _, o := range voters {
		if o.Copied || len(o.Digest) == 0 {
			continue
		}
		count[string(o.Digest)]++
		switch {
		case count[string(o.Digest)] < majority:
		case bytes.Equal(o.Digest, own.Digest):
			return upheld
		default:
			return outvoted
		}
	}
	return disputed
}
