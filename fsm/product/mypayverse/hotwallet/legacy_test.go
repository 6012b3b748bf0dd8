package hotwallet_test

import (
	"testing"

	"coffer/fsm/custody"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/screening"
	"coffer/store"
)

func TestBNBSmartChainTakes15ConfirmationsBeforeVersion6(t *testing.T) {
	for version, want := range map[uint32]uint64{5: 15, 6: 240} {
		b := bank.New(t, fsmtest.Options{Version: version})
		b.Read(func(v *store.View) {
			finality := func(chain uint64) uint64 { return hotwallet.Customer{Chain: hotwallet.Chain{ID: chain}}.Finality(v) }
			b.Equal([]uint64{finality(56), finality(97), finality(137)}, []uint64{want, want, 128})
		})
	}
}

func TestConfirmationsCoverEthereumsFinalityFromVersion7(t *testing.T) {
	for version, want := range map[uint32]uint64{6: 32, 7: 96} {
		b := bank.New(t, fsmtest.Options{Version: version})
		b.Read(func(v *store.View) { b.Equal(hotwallet.Customer{Chain: hotwallet.Chain{ID: 1}}.Finality(v), want) })
	}
}

func TestVersion3KeepsTheApprovalOfABlockedPayout(t *testing.T) {
	for _, isBlockedFirst := range []bool{true, false} {
		s := fundedShop(t, fsmtest.Options{Version: 3})
		s.ImportList()
		s.configure(func(chosen *hotwallet.Settings) { chosen.AutoLimit = "1" })
		id := s.pay("5")
		s.Check(s.get(id).Ref())
		bank.By(s.Bank, s.Verified("ann"), decide, hotwallet.Decision{ID: id, Approve: true})
		s.ImportList()
		s.Stop(s.get(id).Ref())
		if isBlockedFirst {
			s.Decide(id, screening.Block)
		}
		s.settle(s.transfer(hot, payee, tokens("5")))
		if !isBlockedFirst {
			s.Decide(id, screening.Block)
		}
		s.Decide(id, screening.Release)
		s.Equal([]any{s.get(id).State, s.get(id).Remark == ""}, []any{custody.Approved, isBlockedFirst})
	}
}

func TestATokensFeeIsUnderstoodFromVersion2On(t *testing.T) {
	for version, want := range map[uint32][]any{1: {false, 2}, 2: {true, 0}} {
		s := fundedShop(t, fsmtest.Options{Version: version})
		id := s.pay("50")
		tx := s.sign(id)
		s.mine(tx)
		s.observe(taxed(tx, "0.05", stranger))
		s.Equal([]any{s.get(id).Moved, len(s.all(hotwallet.Debit))}, want)
	}
}
