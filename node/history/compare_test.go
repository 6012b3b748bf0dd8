package history

import (
	"fmt"
	"testing"
)

// chainWith has some entries in common with every other, and then entries of its own.
func chainWith(name string, common, own uint64, lowestRead *uint64) Copy {
	return func(q Question) (p Page, err error) {
		if q.OfPayouts {
			return p, nil
		}
		height := q.After
		*lowestRead = min(*lowestRead, height)
		p.Size = common + own
		if height > p.Size {
			return p, nil
		}
		p.Hash = fmt.Sprint(height)
		if height > common {
			p.Hash += name
		}
		for next := height + 1; next <= min(p.Size, height+pageLength); next++ {
			p.Entries = append(p.Entries, Entry{Height: next})
		}
		return p, nil
	}
}

func TestTwoChainsAreComparedFromTheirEnds(t *testing.T) {
	for _, common := range []uint64{0, 1, 7, 1_000_000} {
		for _, ownA := range []uint64{0, 1, 2, 101, MaxListed + 1} {
			for _, ownB := range []uint64{0, 1, 5, 300} {
				lowest := common
				a, b, err := Compare(chainWith("a", common, ownA, &lowest), chainWith("b", common, ownB, &lowest))
				isListed := uint64(len(a.Entries)) == min(ownA, MaxListed) && (ownA == 0 || a.Entries[0].Height == common+1)
				if err != nil || a.Count != ownA || b.Count != ownB || !isListed || lowest+2*min(ownA, ownB) < common {
					t.Errorf("%d common entries and %d and %d more: %d and %d, read from %d, %v", common, ownA, ownB, a.Count, b.Count, lowest, err)
				}
			}
		}
	}
}
