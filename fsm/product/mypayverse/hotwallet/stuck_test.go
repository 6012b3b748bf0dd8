package hotwallet_test

import (
	"testing"

	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/store"
)

func TestOnlyWhatWaitsForABlockIsSpedUp(t *testing.T) {
	s := newShop(t)
	id := s.pay("10")
	refused(s, speedUp, id, hotwallet.ErrNotStuck)
	tx := s.sign(id)
	s.Equal(must(s, speedUp, id).Request.Outbid, tx.hash)
	must(s, pause, true)
	refused(s, speedUp, id, hotwallet.ErrNotStuck)
	must(s, cancel, id)
	filler, _ := s.vary(tx, true)
	s.Equal(must(s, speedUp, id).Request.Outbid, filler.hash)
	s.confirm(filler)
	refused(s, speedUp, id, hotwallet.ErrNotStuck)
}

// behindAStranger signs a payout with nonce 2, after a block in which somebody else has used 0 and 1.
func (s *shop) behindAStranger() (store.ID, sent) {
	s.confirm(sent{hash: s.newHash(), from: hot}, sent{hash: s.newHash(), from: hot, nonce: 1})
	must(s, pause, false)
	id := s.pay("10")
	return id, s.sign(id)
}

func (s *shop) stopgap(nonce uint64, wanted bool) sent {
	s.Helper()
	tx, stored := s.vary(sent{from: hot, nonce: nonce}, true)
	s.Equal(stored, wanted)
	return tx
}

func TestFillersCloseAGapAndTakeNoOtherNonce(t *testing.T) {
	s := newShop(t)
	id, payout := s.behindAStranger()
	s.replace(1)
	s.observe()
	first, second := s.stopgap(0, true), s.stopgap(1, true)
	for nonce := range uint64(4) {
		s.stopgap(nonce, false)
	}
	s.CheckInvariants()
	raised, stored := s.vary(first, true)
	s.settle(raised, second, payout)
	s.shows(id, hotwallet.Completed, "")
	s.Equal([]bool{stored, s.customer().Paused()}, []bool{true, false})
}

func TestAGapThatANodeHasMadeUpIsForgotten(t *testing.T) {
	s := newShop(t)
	_, payout := s.behindAStranger()
	s.stopgap(1, true)
	s.confirm(payout)
	s.Read(func(v *store.View) { s.Equal(len(hotwallet.OpenSlots(v, customer)), 0) })
}
