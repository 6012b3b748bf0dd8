package governance_test

import (
	"strings"
	"testing"

	"go.etcd.io/bbolt"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/aevion/governance"
	"coffer/store"
)

func TestEveryBallotCountsOnceAtTheEdgesOfBundles(t *testing.T) {
	for _, mode := range []governance.Mode{governance.Ranked, governance.Weighted} {
		b := bank.New(t, fsmtest.Options{}, governance.StuffingModule())
		p := opened(b, governance.Suggest{Mode: mode, Wording: governance.Wording{Options: governance.Names(10)}})
		cast := int64(0)
		for _, more := range []int64{99, 1, 1, 99, 37} {
			cast += more
			fsmtest.Must(b.Machine, governance.Stuff, governance.Stuffing{Proposal: p.ID, Count: more})
			b.Read(func(v *store.View) {
				if tally, err := governance.Recount(v, p.ID); err != nil || tally.Poll.Ballots != cast {
					t.Errorf("%s: %d of %d ballots are counted: %v", mode, tally.Poll.Ballots, cast, err)
				}
			})
		}
	}
}

func TestABundleDoesNotHideALostBallot(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Unchecked: true}, governance.StuffingModule())
	p := opened(b, governance.Suggest{Mode: governance.Ranked, Wording: governance.Wording{Options: governance.Names(3)}})
	fsmtest.Must(b.Machine, governance.Stuff, governance.Stuffing{Proposal: p.ID, Count: 100})
	b.Edit(func(tx *bbolt.Tx) error {
		rows := tx.Bucket([]byte("governance.ballots")).Cursor()
		rows.First()
		return rows.Delete()
	})
	b.Read(func(v *store.View) {
		if broken := strings.Join(fsmtest.Broken(v, []fsm.Module{governance.Module()}), "\n"); !strings.Contains(broken, "differs from its ballots") {
			t.Errorf("what is found is %q", broken)
		}
	})
}
