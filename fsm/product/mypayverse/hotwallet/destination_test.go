package hotwallet_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/store"
)

const (
	zero   = "0x0000000000000000000000000000000000000000"
	burn   = "0x000000000000000000000000000000000000dead"
	tether = "0xdac17f958d2ee523a2206206994597c13d831ec7"
)

func TestAPayoutToNobodyFromVersion3IsNotSignedAfterTheUpgrade(t *testing.T) {
	s := fundedShop(t, fsmtest.Options{Version: 3})
	small, big := order("5"), order("500")
	small.To, big.To = burn, tether
	approved, waiting := must(s, pay, small), must(s, pay, big)
	signable := func() (count int) {
		s.Read(func(v *store.View) {
			for range hotwallet.Unsigned(v, customer) {
				count++
			}
		})
		return count
	}
	s.Equal(signable(), 1)

	node := s.Actor
	bank.By(s.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 4})
	s.As(node)
	s.Equal(signable(), 0)
	signature := hotwallet.Signature{Sender: hot, Transaction: approved.ID, Variant: hotwallet.Variant{Hash: zero + zero[2:26], Raw: []byte{1}}}
	refused(s, hotwallet.Sign, hotwallet.Signing{Customer: customer, Signatures: []hotwallet.Signature{signature}}, hotwallet.ErrStale)
	refused(s, decide, hotwallet.Decision{ID: waiting.ID, Approve: true}, hotwallet.ErrDestination)
	must(s, cancel, approved.ID)
	s.holds("1000", "0")
}
