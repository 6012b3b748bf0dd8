package screening_test

import (
	"fmt"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/screening"
	"coffer/fsm/wallet"
	"coffer/store"
)

func (o *office) renameAnn() {
	bank.By(o.Bank, o.ann, identity.RenameUser, identity.Rename{Name: "sealed"})
}

func TestANewNameStopsItsCustomerUntilItIsChecked(t *testing.T) {
	o := start(t)
	o.Equal(o.annPays(), true)
	rename := fsmtest.Request(o.Machine, identity.RenameUser, identity.Rename{Name: "sealed"})
	o.Equal([]bool{o.Apply(rename)[0].Unchecked, o.annPays()}, []bool{true, false})
	o.PassChecks()
	o.Equal([]any{o.annPays(), o.annsCase().ID}, []any{true, store.ID("")})
}

func TestTheCheckOfAnEarlierNameClearsNobody(t *testing.T) {
	o := start(t)
	o.renameAnn()
	earlier := screening.Check{Ref: o.annsRef(), Asked: o.Subject(o.annsRef().ID).Asked}
	o.renameAnn()
	o.RecordChecks(earlier)
	o.Equal(o.annPays(), false)
}

func TestACheckUnderAnOlderSetClearsNobody(t *testing.T) {
	o := start(t)
	o.renameAnn()
	checks := screening.Checks{Basis: o.Basis(), Checks: []screening.Check{{Ref: o.annsRef(), Asked: 1}}}
	o.ImportList()
	_ = refuses(o.Bank, leader, screening.RecordChecks, checks, screening.ErrOutdated)
	o.Equal(o.annPays(), false)
}

func TestCreditsArriveAndStayWithAStoppedCustomer(t *testing.T) {
	o := start(t)
	o.Stop(bank.CustomerRef(o.bob))
	o.Equal([]any{o.annPays(), int(o.Balance(o.bobs))}, []any{true, 1})
	_ = refuses(o.Bank, o.bob, wallet.TransferFunds, wallet.Transfer{From: o.bobs, To: o.anns, Amount: 1}, wallet.ErrSenderInactive)
}

func TestOnlyADecisionLiftsAStop(t *testing.T) {
	o := start(t)
	o.Stop(bank.CustomerRef(o.bob))
	o.Suspend(o.bob, true)
	o.Suspend(o.bob, false)
	o.ImportList()
	o.Check(bank.CustomerRef(o.bob))
	finishRound(o.Bank)
	o.Read(func(v *store.View) { o.Equal(wallet.Stopped(v, o.bobs), true) })
	o.Decide(store.ID(o.bob.ID), screening.FalseAlarm)
	o.Read(func(v *store.View) { o.Equal(wallet.Stopped(v, o.bobs), false) })
}

func TestAStoppedCustomerClosesNoWallet(t *testing.T) {
	o := start(t)
	o.Stop(bank.CustomerRef(o.bob))
	_ = refuses(o.Bank, o.bob, wallet.CloseWallet, wallet.Close{ID: o.bobs}, wallet.ErrIsFrozen)
}

func TestAHitOnAListForReviewStopsNothing(t *testing.T) {
	o := start(t)
	exposed := screening.Finding{Pair: "exposed", Sealed: "sealed"}
	opened := o.Check(o.annsRef(), exposed)
	o.Equal([]any{opened.Status, o.annPays()}, []any{screening.Open, true})
	exposed.Stops = true
	o.Equal([]any{o.Check(o.annsRef(), exposed).ID, o.annPays()}, []any{opened.ID, false})
}

func TestASubjectHasOneOpenCaseWithEachHitOnce(t *testing.T) {
	o := start(t)
	first := o.Check(o.annsRef(), bank.Hit("one"))
	o.Equal(o.Check(o.annsRef(), bank.Hit("one")), first)
	both := o.Check(o.annsRef(), bank.Hit("one"), bank.Hit("two"))
	o.Equal([]any{both.ID, both.Revision, both.Findings}, []any{first.ID, uint64(2), []screening.Finding{bank.Hit("two"), bank.Hit("one")}})
}

func TestAFloodOfHitsPushesNoStopOutOfACase(t *testing.T) {
	o := start(t)
	o.Check(o.annsRef(), bank.Hit("listed"))
	var flood []screening.Finding
	for i := range 100 {
		flood = append(flood, screening.Finding{Pair: fmt.Sprint(i), Sealed: "sealed"})
	}
	o.Equal([]any{len(o.Check(o.annsRef(), flood...).Findings), o.annPays()}, []any{100, false})
}

func TestAFalseAlarmIsRememberedForItsPairAndForAYear(t *testing.T) {
	o := start(t)
	o.Check(o.annsRef(), bank.Hit("pair"))
	cleared := o.Decide(o.annsRef().ID, screening.FalseAlarm)
	o.Advance(364 * store.Day)
	o.Equal(o.Check(o.annsRef(), bank.Hit("pair")), cleared)
	o.Equal(o.Check(bank.CustomerRef(o.bob), bank.Hit("another pair")).Status, screening.Open)
	o.Advance(store.Day)
	again := o.Check(o.annsRef(), bank.Hit("pair"))
	o.Equal([]any{again.Status, again.ID == cleared.ID}, []any{screening.Open, false})
}

func TestACaseOutlastsItsCustomer(t *testing.T) {
	o := start(t)
	opened := o.Stop(o.annsRef())
	bank.By(o.Bank, o.ann, identity.DeleteAccount, identity.Delete{Version: 1})
	o.Equal(o.annsCase(), opened)
	o.Read(func(v *store.View) { o.Equal(wallet.Screened(v, o.anns), true) })
}

// hundredStops are as many hits as a case of a customer keeps.
func hundredStops() (hits []screening.Finding) {
	for i := range 100 {
		hits = append(hits, bank.Hit(fmt.Sprint(i)))
	}
	return hits
}

func TestACustomerWithMoreStopsThanACaseKeepsIsCheckedAgainBeforePaying(t *testing.T) {
	for version, paysAtOnce := range map[uint32]bool{5: true, 6: false} {
		o := open(bank.New(t, fsmtest.Options{Version: version}))
		o.Check(o.annsRef(), bank.Hit("listed"))
		o.Check(o.annsRef(), hundredStops()...)
		o.Decide(o.annsRef().ID, screening.FalseAlarm)
		o.Equal(o.annPays(), paysAtOnce)
		o.Equal(o.Check(o.annsRef(), append(hundredStops(), bank.Hit("listed"))...).Findings, []screening.Finding{bank.Hit("listed")})
		o.Decide(o.annsRef().ID, screening.FalseAlarm)
		o.Equal(o.annPays(), true)
	}
}
