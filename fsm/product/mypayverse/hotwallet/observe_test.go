package hotwallet_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/store"
)

func TestARestoredBackupPaysNothingTwiceByItself(t *testing.T) {
	s := newShop(t)
	paid, unpaid := s.pay("10"), s.pay("20")
	forgotten := s.transfer(hot, payee, tokens("10"))
	must(s, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2})
	s.shows(paid, hotwallet.Pending, hotwallet.Paused)
	refused(s, hotwallet.Sign, s.signing(hot, paid), hotwallet.ErrStale)
	for _, short := range []func(*hotwallet.Report){
		func(r *hotwallet.Report) { r.Head++ },
		func(r *hotwallet.Report) { r.Gap = 1 },
		func(r *hotwallet.Report) { r.Accounts = nil },
		func(r *hotwallet.Report) { r.Accounts[0].Pending = 1 },
	} {
		s.observe(short)
		refused(s, pause, false, hotwallet.ErrUnread)
	}
	s.mine(forgotten)
	s.confirm(s.transfer(hot, payee, tokens("30")))
	s.Equal(s.customer().Pause.Reason, hotwallet.Restored)
	s.Equal(len(must(s, pause, false).Problems), 0)
	s.Equal(s.told(), []string{"RESTORED", "withdraw.waiting WAITING_APPROVAL", "FOREIGN_TRANSACTION"})
	s.Equal(s.get(paid).Remark, "May have been paid already by "+forgotten.hash)
	s.Equal(s.sign(unpaid).nonce, uint64(2))

	again := s.pay("30")
	s.shows(again, hotwallet.Waiting, "")
	must(s, cancel, again)
	s.Advance(8 * store.Day)
	s.shows(s.pay("30"), hotwallet.Pending, "")
}

func TestAForgottenWalletGetsItsDepositsBack(t *testing.T) {
	s := newShop(t)
	backup := s.head().Number
	must(s, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2})
	s.settle(s.transfer(stranger, bobs, tokens("9")), s.transfer(bobs, hot, tokens("4")))
	must(s, provision, hotwallet.Key{Address: bobs})
	s.observe() // it knows nothing of the gap
	s.Equal(must(s, pause, false).Gap, backup+1)
	s.observe(func(r *hotwallet.Report) { r.Uses = s.usesAfter(backup) })
	s.Equal([]any{s.customer().Gap, s.customer().Paused()}, []any{uint64(0), false})
	s.Equal(must(s, sweep, "").Amount, tokens("5"))
	s.holds("1004", "0")
}

func TestWhatTheBooksCannotExplainPauses(t *testing.T) {
	lie := func(edit func(*hotwallet.Account)) func(*shop) {
		return func(s *shop) { s.observe(func(r *hotwallet.Report) { edit(&r.Accounts[0]) }) }
	}
	for _, c := range []struct {
		name   string
		happen func(*shop)
		reason hotwallet.Code
		held   string
	}{
		{"a used nonce is free again", lie(func(a *hotwallet.Account) { a.Nonce-- }), hotwallet.ChainChanged, "20"},
		{"a nonce too many", lie(func(a *hotwallet.Account) { a.Nonce++ }), hotwallet.ForeignTransaction, "20"},
		{"tokens are gone without a log", lie(func(a *hotwallet.Account) { a.Tokens = "1" }), hotwallet.ForeignTransaction, "0"},
		{"a user's wallet pays", func(s *shop) { s.confirm(s.transfer(anns, payee, "1")) }, hotwallet.ForeignTransaction, "20"},
		{"a final block is replaced", func(s *shop) { s.replace(finality); s.observe() }, hotwallet.ChainChanged, "30"},
		{"another genesis", func(s *shop) {
			must(s, hotwallet.Pin, hotwallet.Contact{Customer: customer, Chain: hotwallet.Chain{ID: 56, Genesis: "0x02"}})
		}, hotwallet.ChainChanged, "20"},
		{"but not a log of nothing", func(s *shop) {
			s.observe(func(r *hotwallet.Report) {
				r.Logs = []hotwallet.Log{{Hash: s.newHash(), Block: 1, From: anns, To: payee}}
			})
		}, "", "20"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := newShop(t)
			s.settle(s.sign(s.pay("10")))
			s.pay("20")
			c.happen(s)
			now := s.customer()
			s.Equal(now.Pause.Reason, c.reason)
			s.Read(func(v *store.View) { s.Equal(now.Standing(v).Held, tokens(c.held)) })
		})
	}
}

func TestANodeThatDeniesAPaymentFreesNothing(t *testing.T) {
	s := newShop(t)
	id := s.pay("10")
	s.mine(s.sign(id))
	s.mine()
	s.mine()
	s.observe(func(r *hotwallet.Report) { r.Logs, r.Uses[0].Logs, r.Uses[0].Reverted = nil, nil, true })
	s.shows(id, hotwallet.Pending, "")
	refused(s, pause, false, hotwallet.ErrUnread)
	s.observe()
	s.Equal(s.told(), []string{"CHAIN_CHANGED", "withdraw.completed COMPLETED"})
}

func TestFactsThatComeLateAreBookedOnce(t *testing.T) {
	s := newShop(t)
	known, forgotten := s.pay("10"), s.pay("20")
	txs := []sent{s.sign(known), s.sign(forgotten)}
	txs[1].hash = s.newHash()
	s.mine(txs...)
	late := s.report()
	s.observe(func(r *hotwallet.Report) { r.Uses = nil })
	s.shows(known, hotwallet.Completed, "")
	s.shows(forgotten, hotwallet.Pending, "")
	s.observe(func(r *hotwallet.Report) { r.Uses = late.Uses })
	s.shows(forgotten, hotwallet.Completed, "")
	s.shows(s.all(hotwallet.Debit)[0].ID, hotwallet.Cancelled, "")

	s.mine(s.transfer(stranger, hot, tokens("5")))
	late.Logs = append(late.Logs, s.report().Logs...)
	s.observe(func(r *hotwallet.Report) { r.Uses, r.Logs, r.Gap = nil, nil, r.To.Number })
	s.settle()
	s.holds("975", "0")
	s.observe(func(r *hotwallet.Report) { r.Logs = late.Logs })
	s.Equal(s.posted(), 975_000_000)
	s.Equal(s.customer().Paused(), false)
}

func TestADepositCountsOnceInWhateverBlock(t *testing.T) {
	s := newShop(t)
	tx := s.transfer(stranger, anns, tokens("2.0000019"))
	s.confirm(tx)
	s.Equal(s.totals(), hotwallet.Totals{Floating: tx.amount})
	s.settle()
	s.replace(finality + 1)
	s.observe()
	s.Equal(s.totals(), hotwallet.Totals{})
	s.Equal(s.told(), []string{"deposit.pending PENDING", "deposit.completed COMPLETED", "deposit.cancelled CANCELLED"})
	s.settle(tx)
	s.Equal(s.totals(), hotwallet.Totals{Balance: tx.amount, Deposited: tx.amount})
	s.Equal(len(s.all(hotwallet.Deposit)), 1)
	s.Equal(s.posted(), 1002_000_001)
}

func TestAnAmountBeyondTheLedgerStopsNothing(t *testing.T) {
	s := newShop(t)
	s.settle(s.transfer(stranger, hot, tokens("1000000000000")))
	s.settle(s.sign(s.pay("100")))
	s.holds("1000000000900", "0")
	s.Equal(s.told(), []string{"LEDGER_OVERFLOW", "withdraw.completed COMPLETED"})
}

func TestCheckpointsAreBounded(t *testing.T) {
	s := newShop(t)
	last := s.head()
	for range 600 {
		s.mine()
	}
	s.observe()
	s.Read(func(v *store.View) { s.Equal(hotwallet.Checkpoints(v, customer), []hotwallet.Block{s.head(), last}) })
}
