package ledger_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"go.etcd.io/bbolt"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/store"
)

func TestAnErasureTakesOnlyItsOwnRowsOutOfEveryHistory(t *testing.T) {
	ways := map[string]func(b *bank.Bank, height uint64){
		"with kept legs": func(b *bank.Bank, height uint64) {
			var entry string
			b.Read(func(v *store.View) { entry = ledger.FactAt(v, height-1).ID })
			b.Erase(entry)
		},
		"without legs": func(b *bank.Bank, height uint64) {
			b.Edit(func(tx *bbolt.Tx) error { return erase(tx, height-1) })
		},
	}
	for name, eraseAt := range ways {
		t.Run(name, func(t *testing.T) {
			b := newVault(t, fsmtest.Options{Unchecked: true})
			want := someMoney(b, rand.New(rand.NewPCG(1, 2)), 40)
			erased := []uint64{2, 7, 8, 9, 15, 22, 23, 30, 40, 41}
			for _, height := range erased {
				eraseAt(b, height)
			}
			b.Read(func(v *store.View) {
				for holder, places := range want {
					left := slices.DeleteFunc(places, func(p place) bool { return slices.Contains(erased, p.Height) })
					b.Equal(read(t, history(v, holder), nil, 3, every), left)
				}
			})
		})
	}
}

func TestAUsersHistoryGoesOnPastAnErasedEntryThatTheUserOnlyCaused(t *testing.T) {
	b := newVault(t, fsmtest.Options{})
	ann := b.Register("ann@example.org")
	note := ledger.External{Kind: "mint", Amount: 1, Currency: "USD"}
	first := fsmtest.Must(b.Machine, ledger.AppendExternal, note)
	second := fsmtest.Must(b.Machine, ledger.AppendExternal, note)
	third := fsmtest.Must(b.Machine, ledger.AppendExternal, note)
	b.Erase(second.ID)
	b.Read(func(v *store.View) {
		var heights []uint64
		for f := range ledger.HistoryOfOwner(v, store.ID(ann.ID)).Entries(third.Height + 1) {
			heights = append(heights, f.Entry.Index+1)
		}
		b.Equal(heights, []uint64{third.Height, first.Height})
	})
}
