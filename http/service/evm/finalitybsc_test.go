package evm

import (
	"fmt"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/http/service/evm/gethtest"
	"coffer/store"
)

func withoutTag(m *gethtest.Model) { m.NoFinal = failure(-32000, "finalized block not found") }

// mineAndRead adds blocks, and has the worker read all of them.
func (s *shop) mineAndRead(blocks int) {
	s.chain.Mine(blocks)
	s.work(5 * time.Second)
}

// becomesFinalAt wants a transaction in the newest block to be final with exactly so many confirmations.
func (s *shop) becomesFinalAt(id store.ID, confirmations int) {
	s.Helper()
	s.mineAndRead(confirmations - 2)
	s.shows(id, hotwallet.Pending, "")
	s.mineAndRead(1)
	s.shows(id, hotwallet.Completed, "")
}

func TestWithoutTheTagBNBSmartChainNeedsFifteenTurns(t *testing.T) {
	for _, c := range []struct {
		chainID       uint64
		confirmations int
	}{{56, 240}, {97, 240}, {137, 128}, {1, 96}, {10, 32}} {
		t.Run(fmt.Sprint("chain ", c.chainID), func(t *testing.T) {
			inShopAt(t, fsm.NewestVersion, func(s *shop) {
				s.becomesFinalAt(s.deposit("5"), c.confirmations)
			}, withoutTag, func(m *gethtest.Model) { m.ChainID = c.chainID })
		})
	}
}

func TestWithTheTagBNBSmartChainWaitsForNoTurns(t *testing.T) {
	inShopAt(t, fsm.NewestVersion, func(s *shop) {
		id := s.deposit("5")
		s.chain.Finalized = s.chain.Head()
		s.work(0)
		s.shows(id, hotwallet.Completed, "")
	})
}

func TestAnOperatorsCountReplacesTheTurns(t *testing.T) {
	inShopAt(t, fsm.NewestVersion, func(s *shop) {
		s.Set("COFFER_CHAIN_CONFIRMATIONS", "56:120")
		s.becomesFinalAt(s.deposit("5"), 120)
	}, withoutTag)
}

// Before version 6, fifteen confirmations made a deposit final.
func TestTheUpgradeToTurnsLeavesFinalDepositsFinal(t *testing.T) {
	inShopAt(t, 5, func(s *shop) {
		final := s.deposit("5")
		s.mineAndRead(14)
		open := s.deposit("6")
		bank.By(s.Bank, fsm.Actor{Kind: fsm.Operator, ID: "olga"}, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 6})
		s.As(fsm.Actor{Kind: fsm.Node, ID: "node-1"})
		s.mineAndRead(0)
		s.shows(final, hotwallet.Completed, "")
		s.becomesFinalAt(open, 240)
	}, withoutTag)
}

// The checkpoints must reach further back than finality, or the books could not find where the chain has forked.
func TestAPayoutSurvivesAReorganisationJustShortOfFifteenTurns(t *testing.T) {
	inShopAt(t, fsm.NewestVersion, func(s *shop) {
		for range 6 { // Old checkpoints are dropped meanwhile.
			s.mineAndRead(100)
		}
		id, fork := s.pay("50"), s.chain.Head()
		s.work(0)
		s.mineAndRead(239)
		s.holds("950", "50")

		s.chain.Reorganise(fork)
		s.work(5 * time.Second)
		s.shows(id, hotwallet.Pending, "")
		s.mineAndRead(240)
		s.shows(id, hotwallet.Completed, "")
		s.holds("950", "0")
		s.has()
	}, withoutTag)
}
