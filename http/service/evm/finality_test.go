package evm

import (
	"testing"
	"time"

	"coffer/fsm/fsmtest"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/http/service/evm/gethtest"
)

func failure(code int, message string) *gethtest.Answer {
	return &gethtest.Answer{Error: &gethtest.Failure{Code: code, Message: message}}
}

func TestADepositIsFinalAtTheFinalizedBlockAndNoSooner(t *testing.T) {
	inShop(t, func(s *shop) {
		id := s.deposit("5")
		block := s.chain.Head()
		s.chain.Mine(200)
		s.work(0)
		s.shows(id, hotwallet.Pending, "")
		s.chain.Finalized = block // with no new block
		s.work(0)
		s.shows(id, hotwallet.Completed, "")

		id = s.deposit("6")
		s.chain.Finalized = s.chain.Head()
		s.work(0)
		s.shows(id, hotwallet.Completed, "")
	})
}

func TestAPayoutIsHeldUntilItsBlockIsFinalized(t *testing.T) {
	inShop(t, func(s *shop) {
		id, fork := s.pay("50"), s.chain.Head()
		s.work(0)
		s.chain.Mine(40)
		s.work(0)
		s.holds("950", "50")
		s.chain.Reorganise(fork)
		s.work(5 * time.Second)
		s.shows(id, hotwallet.Pending, "")
		s.finalize()
		s.holds("950", "0")
		s.has()
	})
}

func TestConfirmationsServeANodeWithoutTheTag(t *testing.T) {
	for client, answer := range map[string]*gethtest.Answer{
		"geth":           failure(-32000, "finalized block not found"),
		"geth, older":    failure(-32602, "invalid argument 0: hex string without 0x prefix"),
		"geth, no merge": failure(-32000, "'finalized' tag not supported on pre-merge network"),
		"Besu, Erigon":   failure(-39001, "Unknown block"),
		"reth":           new(gethtest.Result(nil)),
	} {
		t.Run(client, func(t *testing.T) {
			inShop(t, func(s *shop) {
				id := s.deposit("5")
				s.chain.Mine(94)
				s.work(0)
				s.shows(id, hotwallet.Pending, "")
				s.chain.Mine(1)
				s.work(0)
				s.shows(id, hotwallet.Completed, "")
				s.has()
			}, func(m *gethtest.Model) { m.NoFinal = answer })
		})
	}
}

func TestAPassingErrorOfTheTagMakesNothingFinal(t *testing.T) {
	inShop(t, func(s *shop) {
		id := s.deposit("5")
		s.finalize()
		s.shows(id, hotwallet.Pending, "")
		s.has(hotwallet.FinalityStalled)
		s.chain.NoFinal = nil
		s.work(0)
		s.shows(id, hotwallet.Completed, "")
		s.has()
	}, func(m *gethtest.Model) { m.NoFinal = failure(-32005, "limit exceeded") })
}

func TestANodeThatHasKnownTheTagIsWaitedForUntilItIsReplaced(t *testing.T) {
	inShop(t, func(s *shop) {
		s.chain.NoFinal = failure(-32000, "finalized block not found")
		s.lead()
		id := s.deposit("5")
		s.finalize()
		s.shows(id, hotwallet.Pending, "")
		another := s.customer().Settings
		another.RPC = "another"
		fsmtest.Must(s.Machine, switchCommand, another)
		for range taglessAnswers {
			s.finalize()
		}
		s.shows(id, hotwallet.Completed, "")
	})
}

func TestAFinalizedBlockThatGrowsOldIsAProblem(t *testing.T) {
	inShop(t, func(s *shop) {
		time.Sleep(maxUnfinal + time.Minute)
		s.deposit("5")
		s.has(hotwallet.FinalityStalled)
	})
}

func TestConfirmationsThatAnOperatorHasSetAreNeededToo(t *testing.T) {
	inShop(t, func(s *shop) {
		s.Set("COFFER_CHAIN_CONFIRMATIONS", "1:40")
		id := s.deposit("5")
		s.finalize()
		s.shows(id, hotwallet.Pending, "")
		s.finalize()
		s.shows(id, hotwallet.Completed, "")
	})
}

func TestADevelopmentChainNeedsOneBlock(t *testing.T) {
	inShop(t, func(s *shop) { s.shows(s.deposit("5"), hotwallet.Completed, "") }, func(m *gethtest.Model) { m.ChainID = 1337 })
}

func TestOneAnswerWithoutTheTagMakesNothingFinal(t *testing.T) {
	inShop(t, func(s *shop) {
		id := s.deposit("5")
		s.chain.Mine(200)
		s.work(0)
		another := s.customer().Settings
		another.RPC = "another"
		fsmtest.Must(s.Machine, switchCommand, another)
		s.chain.NoFinal = failure(-32000, "finalized block not found")
		s.chain.Mine(1)
		s.work(0)
		s.shows(id, hotwallet.Pending, "")
	})
}
