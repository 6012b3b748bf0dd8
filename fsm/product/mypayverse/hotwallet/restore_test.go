package hotwallet_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/screening"
	"coffer/store"
)

func TestAnOldBackupCancelsNothingThatMayHaveBeenPaid(t *testing.T) {
	s := newShop(t)
	id := s.pay("10")
	s.Advance(2 * store.Day)
	must(s, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2})
	must(s, hotwallet.Expire, fsm.Nothing{})
	refused(s, cancel, id, hotwallet.ErrUnread)
	s.shows(id, hotwallet.Pending, hotwallet.Paused)
	s.observe()
	must(s, pause, false)
	s.Advance(store.Day)
	must(s, hotwallet.Expire, fsm.Nothing{})
	s.shows(id, hotwallet.Cancelled, hotwallet.Expired)
}

func TestAForgottenRotationPaysNothingTwice(t *testing.T) {
	s := newShop(t)
	id, backup := s.pay("10"), s.head().Number
	must(s, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2})
	s.settle(s.transfer(hot, nextHot, tokens("1000")), s.transfer(nextHot, payee, tokens("10")))
	must(s, pause, false)
	must(s, rotate, "hot/1")
	s.observe()
	refused(s, hotwallet.Sign, s.signing(nextHot, id), hotwallet.ErrStale)
	refused(s, pause, false, hotwallet.ErrUnread)
	s.Equal(s.customer().Gap, backup+1)
	s.observe(func(r *hotwallet.Report) { r.Uses = s.usesAfter(backup) })
	must(s, pause, false)
	s.shows(id, hotwallet.Waiting, "")
	s.holds("990", "0")
}

func TestNobodyRejectsAPayoutBeforeTheChainIsReadAfterARestore(t *testing.T) {
	s := screenedShop(t)
	waiting, stopped := s.pay("500"), s.pay("5")
	s.Check(s.get(waiting).Ref())
	s.Stop(s.get(stopped).Ref())
	must(s, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2})
	s.Actor.ID = "approver"
	refused(s, decide, hotwallet.Decision{ID: waiting}, hotwallet.ErrUnread)
	_, err := s.DecideAs(bank.Root, bank.Decision(s.CaseOf(stopped), screening.Reject))
	s.Equal(screening.ErrUnfit.Is(err), true)
	rejection, _ := errors.AsType[*fsm.Rejection](err)
	s.Equal(strings.Contains(fmt.Sprint(rejection.Details), "blockchain"), true)

	s.observe()
	must(s, decide, hotwallet.Decision{ID: waiting})
	s.Decide(stopped, screening.Reject)
	s.Equal([]custody.State{s.get(waiting).State, s.get(stopped).State}, []custody.State{custody.Failed, custody.Failed})
}

func TestAReleaseDoesNotPayWhatARestoreHasForgotten(t *testing.T) {
	for name, isBlockedFirst := range map[string]bool{"blocked before the chain is read": true, "blocked after it": false} {
		t.Run(name, func(t *testing.T) {
			s := screenedShop(t)
			s.configure(func(settings *hotwallet.Settings) { settings.AutoLimit = "1" })
			id := s.pay("5")
			s.Check(s.get(id).Ref())
			bank.By(s.Bank, s.Verified("ann"), decide, hotwallet.Decision{ID: id, Approve: true})
			s.ImportList()
			s.Stop(s.get(id).Ref())
			must(s, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2})
			if isBlockedFirst {
				s.Decide(id, screening.Block)
			}
			s.settle(s.transfer(hot, payee, tokens("5")))
			if !isBlockedFirst {
				s.Decide(id, screening.Block)
			}
			s.hasBlocked("5")
			s.Advance(30 * store.Day)

			s.Decide(id, screening.Release)
			s.Equal(s.get(id).State, custody.Requested)
			s.Equal(strings.HasPrefix(s.get(id).Remark, "May have been paid already"), true)
			s.hasBlocked("0")
		})
	}
}
