package governance

import (
	"fmt"
	"reflect"

	"coffer/fsm"
	"coffer/store"
)

// bundleSize is how many ballots a full bundle has.
const bundleSize = 100

// bundle is the marks of consecutive ballots in one row, which is quick to count.
type bundle struct {
	Proposal store.ID  `cbor:"1,keyasint"`
	Last     int64     `cbor:"2,keyasint"` // number of its last ballot
	Rankings []ranking `cbor:"3,keyasint,omitempty"`
	Shares   []int64   `cbor:"4,keyasint,omitempty"` // of a weighted vote: ballot after ballot
}

// Only full bundles are stored.
var bundles = store.NewTable("governance.bundles", func(b *bundle) store.Pair[store.ID, store.Newest] {
	return store.PairOf(b.Proposal, store.Newest(b.Last))
})

// putBallot stores a ballot, and the bundle that it fills.
func putBallot(ctx *fsm.Context, b Ballot) {
	ballots.Put(ctx, b)
	if b.Number%bundleSize == 0 {
		bundles.Put(ctx, bundleAfter(ctx, b.Proposal, b.Number-bundleSize))
	}
}

// bundleAfter gathers the ballots that follow a number, bundleSize at most.
func bundleAfter(r store.Reader, proposal store.ID, number int64) bundle {
	marks := bundle{Proposal: proposal, Last: number}
	for range bundleSize {
		b, cast := ballots.Get(r, store.PairOf(proposal, store.Newest(marks.Last+1)))
		if !cast {
			break
		}
		marks.Last, marks.Shares = b.Number, append(marks.Shares, b.Shares...)
		if len(b.Ranking) > 0 {
			marks.Rankings = append(marks.Rankings, pack(b.Ranking))
		}
	}
	return marks
}

func bundlesMatchBallots(v *store.View) error {
	for _, b := range bundles.Scan(v, store.All{}, nil) {
		if b.Last%bundleSize != 0 || !reflect.DeepEqual(b, bundleAfter(v, b.Proposal, b.Last-bundleSize)) {
			return fmt.Errorf("the bundle up to ballot %d on %s differs from its ballots", b.Last, b.Proposal)
		}
	}
	return nil
}
