package hotwallet_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/store"
)

// taxed has the report show a transaction as a token does that keeps a fee. Without a collector the fee has no log.
func taxed(tx sent, fee, collector string) func(*hotwallet.Report) {
	return func(r *hotwallet.Report) {
		r.Logs[0].Amount = tx.amount.Minus(tokens(fee))
		if collector != "" {
			r.Logs = append(r.Logs, hotwallet.Log{Hash: tx.hash, Place: 1, Block: r.Logs[0].Block, From: tx.from, To: collector, Amount: tokens(fee)})
		}
		r.Uses[0].Logs = r.Logs
		for i, a := range r.Accounts {
			if a.Address == tx.to {
				r.Accounts[i].Tokens = a.Tokens.Minus(tokens(fee))
			}
		}
	}
}

func TestAPayoutLessTheTokensFeeIsPaid(t *testing.T) {
	for _, collector := range []string{stranger, ""} {
		s := newShop(t)
		id := s.pay("50")
		tx := s.sign(id)
		s.mine(tx)
		s.observe(taxed(tx, "0.05", collector))
		s.settle()
		s.shows(id, hotwallet.Completed, "")
		s.holds("950", "0")
		s.Equal([]any{len(s.all(hotwallet.Debit)), s.customer().Paused()}, []any{0, false})
	}
}

func TestTheFeeOfASweepGoesWithItsBlock(t *testing.T) {
	s := newShop(t)
	s.settle(s.transfer(stranger, anns, tokens("20")))
	must(s, sweep, "")
	tx := s.sign(s.all(hotwallet.Transfer)[0].ID)
	for range 2 {
		s.mine(tx)
		s.observe(taxed(tx, "1", stranger))
		s.holds("1019", "0")
		s.replace(1)
		s.observe()
		s.holds("1000", "0")
	}
	s.Equal([]any{len(s.all(hotwallet.Debit)), s.customer().Paused()}, []any{1, false})
}

func TestAForgottenPayoutOfATokenWithAFeeIsNotPaidAgain(t *testing.T) {
	for _, collector := range []string{stranger, ""} {
		s := newShop(t)
		id, forgotten := s.pay("50"), s.transfer(hot, payee, tokens("50"))
		s.mine(forgotten)
		s.observe(taxed(forgotten, "0.05", collector))
		s.shows(id, hotwallet.Waiting, "")
		s.Equal(s.get(id).Remark, "May have been paid already by "+forgotten.hash)
	}
}

func TestAForgottenPayoutIsFoundBehindAHundredToItsAddress(t *testing.T) {
	for version, isDoubted := range map[uint32]bool{5: false, 6: true} {
		s := fundedShop(t, fsmtest.Options{Version: version})
		forgotten := s.transfer(hot, payee, tokens("49.95"))
		s.settle(forgotten)
		s.Advance(store.Minute)
		var later []sent
		for range 100 {
			later = append(later, s.transfer(hot, payee, tokens("1")))
		}
		s.settle(later...)
		s.Equal(s.get(s.pay("50")).Remark == "May have been paid already by "+forgotten.hash, isDoubted)
	}
}

func TestAForgottenVariantOfATokenWithAFeePaysItsPayout(t *testing.T) {
	for _, collector := range []string{stranger, ""} {
		s := newShop(t)
		id := s.pay("50")
		tx := s.sign(id)
		tx.hash = s.newHash()
		s.mine(tx)
		s.observe(taxed(tx, "0.05", collector))
		s.shows(id, hotwallet.Completed, "")
	}
}
