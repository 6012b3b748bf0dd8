package hotwallet_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/screening"
	"coffer/store"
)

// screenedShop has screening on.
func screenedShop(t *testing.T) *shop {
	s := newShop(t)
	s.ImportList()
	return s
}

func (s *shop) isHeld(id store.ID) {
	s.Helper()
	_, err := s.trySign(id)
	s.Equal(hotwallet.ErrStale.Is(err), true)
	refused(s, cancel, id, identity.ErrSuspended)
	s.Read(func(v *store.View) {
		offered, _ := store.Collect(hotwallet.Unsigned(v, customer), 10)
		s.Equal(len(offered), 0)
	})
}

// hasBlocked wants a number of whole tokens in the account ledger.Blocked.
func (s *shop) hasBlocked(whole string) {
	s.Helper()
	want, _ := tokens(whole).Ledger(18, custody.TokenDecimals, ledger.Down)
	s.Equal(s.Balance(ledger.System(customer, ledger.Blocked, s.customer().Currency())), want)
	s.CheckInvariants()
}

func TestAPayoutIsSignedOnlyIfItIsClearUnderTheCurrentSet(t *testing.T) {
	s := screenedShop(t)
	id := s.pay("5")
	s.isHeld(id)
	s.Stop(s.get(id).Ref())
	s.isHeld(id)
	s.Decide(id, screening.FalseAlarm)
	s.ImportList()
	s.isHeld(id)
	s.Check(s.get(id).Ref())
	s.settle(s.sign(id))
	s.holds("995", "0")
}

func TestABlockedPayoutKeepsItsTokensAndDoesNotExpire(t *testing.T) {
	s := screenedShop(t)
	id := s.pay("5")
	s.Stop(s.get(id).Ref())
	s.Decide(id, screening.Block)
	s.Advance(30 * store.Day)
	must(s, hotwallet.Expire, fsm.Nothing{})
	s.isHeld(id)
	s.hasBlocked("5")
	s.holds("1000", "5")
	s.Decide(id, screening.Release)
	s.settle(s.sign(id))
	s.hasBlocked("0")
	s.holds("995", "0")
}

func TestAReleaseIsNoApproval(t *testing.T) {
	s := screenedShop(t)
	s.configure(func(settings *hotwallet.Settings) { settings.AutoLimit = "1" })
	id := s.pay("5")
	s.Stop(s.get(id).Ref())
	for _, approve := range []bool{true, false} {
		refused(s, decide, hotwallet.Decision{ID: id, Approve: approve}, identity.ErrSuspended)
	}
	s.Decide(id, screening.Block)
	s.hasBlocked("5")
	s.Decide(id, screening.Release)
	s.Equal(s.get(id).State, custody.Requested)
	s.holds("1000", "0")
}

func TestARejectedPayoutFreesItsTokens(t *testing.T) {
	s := screenedShop(t)
	id := s.pay("5")
	s.Stop(s.get(id).Ref())
	s.Decide(id, screening.Reject)
	s.Equal(s.get(id).State, custody.Failed)
	s.holds("1000", "0")
}

// listedDeposit is one of 50 from a listed sender, in a block that is deep enough.
func (s *shop) listedDeposit(to string, kind hotwallet.Kind) store.ID {
	s.settle(s.transfer(stranger, to, tokens("50")))
	t := s.all(kind)[0]
	s.Equal(t.State, custody.Mined)
	s.Stop(t.Ref())
	s.confirm()
	s.Equal(s.get(t.ID).State, custody.Mined)
	return t.ID
}

func TestADepositSettlesOnlyOnceItsSenderIsClear(t *testing.T) {
	s := screenedShop(t)
	id := s.listedDeposit(anns, hotwallet.Deposit)
	s.Equal(new(s.CaseOf(id)).Allows(screening.Reject), false)
	s.Decide(id, screening.Block)
	s.confirm()
	s.hasBlocked("50")
	s.Equal([]any{s.get(id).State, must(s, sweep, hotwallet.Tokens("0")).Wallets}, []any{custody.Mined, int64(0)})
	s.Decide(id, screening.Release)
	s.hasBlocked("0")
	s.Equal(s.get(id).State, custody.Settled)
}

func TestNoPayoutSpendsStoppedTokensThatTheChainShowsInTheHotWallet(t *testing.T) {
	s := screenedShop(t)
	s.listedDeposit(hot, hotwallet.Credit)
	id := s.pay("1001")
	s.PassChecks()
	s.As(s.Verified("ann"))
	refused(s, decide, hotwallet.Decision{ID: id, Approve: true, Sight: hotwallet.Sight{Hot: s.account(hot)}}, hotwallet.ErrInsufficient)
}

func TestAChainThatLosesADepositOvertakesItsBlock(t *testing.T) {
	s := screenedShop(t)
	fork := s.head()
	s.confirm(s.transfer(stranger, anns, tokens("50")))
	lost := s.all(hotwallet.Deposit)[0]
	s.Stop(lost.Ref())
	s.Decide(lost.ID, screening.Block)
	must(s, hotwallet.Rewind, hotwallet.Fork{Customer: customer, From: s.head(), To: fork})
	s.replace(1)
	s.Advance(30 * store.Day)
	s.settle()
	must(s, hotwallet.Expire, fsm.Nothing{})
	s.Equal([]any{s.get(lost.ID).State, s.CaseOf(lost.ID).Overtaken}, []any{custody.Failed, true})
	s.hasBlocked("0")
}

func TestTheBuiltInChainPaysOnceTheCustomerIsClear(t *testing.T) {
	f := bank.New(t, fsmtest.Options{}).NewFirm(true)
	f.Stop(bank.PartnerRef(f.ID))
	id := f.Pays("5").ID
	f.PassChecks()
	state := func() custody.State {
		var t hotwallet.Transaction
		f.Read(func(v *store.View) { t, _ = hotwallet.Get(v, id) })
		return t.State
	}
	f.Equal(state(), custody.Approved)
	f.Decide(f.ID, screening.FalseAlarm)
	f.Equal(state(), custody.Settled)
	f.CheckUntold(string(f.ID), store.ID(f.Actor.ID))
}
