package evm

import (
	"strings"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/fsmtest"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/http/service/evm/gethtest"
)

// signedThenDear has a payout signed that no pool has kept, on a rollup whose fee then outgrows the hot wallet.
func (s *shop) signedThenDear() hotwallet.Transaction {
	s.chain.PoolFull = true
	id := s.pay("50")
	s.work(0)
	s.chain.PoolFull, s.chain.L1Fee = false, 2*plenty
	s.work(10 * time.Second)
	return s.get(id)
}

func TestAPayoutThatIsRefusedForItsCostSaysSoAndGetsNoHigherFee(t *testing.T) {
	inShop(t, func(s *shop) {
		id := s.signedThenDear().ID
		s.shows(id, hotwallet.Pending, hotwallet.InsufficientGas)
		s.has(hotwallet.BroadcastRefused)
		s.Equal(s.alerts, []string{"a hot wallet needs a person: BROADCAST_REFUSED"})
		s.Equal(strings.Count(s.log.String(), "reason=INSUFFICIENT_GAS"), 1)
		s.work(3 * time.Minute)
		s.lead()
		s.work(0)
		s.shows(id, hotwallet.Pending, hotwallet.InsufficientGas)
		s.Equal(s.chain.Variants(), 1)

		s.chain.Fund(hotAddress, 3*plenty)
		s.work(5 * time.Second)
		s.shows(id, hotwallet.Pending, "")
		s.has(hotwallet.GasLow)
		s.finalize()
		s.holds("950", "0")
	})
}

func TestAPayoutThatIsRefusedAsTooCheapSaysSoUntilItsFeeHasRisen(t *testing.T) {
	inShop(t, func(s *shop) {
		s.chain.MinTip = 1100
		id := s.pay("50")
		s.work(10 * time.Second)
		s.shows(id, hotwallet.Pending, hotwallet.FeeTooLow)
		s.work(90 * time.Second)
		s.shows(id, hotwallet.Pending, "")
		s.has()
	})
}

func TestOnlyARefusalThatLastsIsAProblem(t *testing.T) {
	inShop(t, func(s *shop) {
		s.chain.PoolFull = true
		id := s.pay("50")
		s.work(0)
		s.has()
		s.work(5 * time.Second)
		s.shows(id, hotwallet.Pending, hotwallet.BroadcastRefused)
	})
}

func TestTheFeeOfARollupIsSetAsideAndBooked(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deposit("20")
		s.finalize()
		fsmtest.Must(s.Machine, sweepCommand, fsm.Nothing{})
		s.work(0)
		s.finalize() // the coins for gas
		s.finalize()
		s.holds("1020", "0")
		s.Equal(s.all(hotwallet.Transfer)[0].Fee, custody.Native("1000050000000"))

		s.chain.Fund(hotAddress, 1e11) // enough for gas alone
		id := s.pay("50")
		s.work(0)
		s.Equal([]any{s.get(id).State, s.get(id).Code}, []any{custody.Approved, hotwallet.InsufficientGas})
	}, func(m *gethtest.Model) { m.L1Fee = 1e12 })
}

func TestATokenThatTakesAFeeIsPaidOnceAndSwept(t *testing.T) {
	inShop(t, func(s *shop) {
		s.chain.TokenFee = 10
		id := s.pay("50")
		s.work(0)
		s.finalize()
		s.shows(id, hotwallet.Completed, "")
		s.Equal([]string{s.chain.Balance(payee), s.get(id).Remark}, []string{"49.95", "The token has kept a fee of 0.05"})
		s.holds("950", "0")
		s.Equal(len(s.all(hotwallet.Debit)), 0)

		s.deposit("100")
		s.finalize()
		fsmtest.Must(s.Machine, sweepCommand, fsm.Nothing{})
		s.work(0)
		s.finalize() // the coins for gas
		s.finalize()
		s.holds("1049.8001", "0")
		s.has()
	})
}
