package screening_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/screening"
)

// releaseAnn blocks Ann for a hit, and releases her.
func (o *office) releaseAnn(hit screening.Finding) screening.Case {
	o.Check(o.annsRef(), hit)
	o.Decide(o.annsRef().ID, screening.Block)
	return o.Decide(o.annsRef().ID, screening.Release)
}

func TestAReleaseCoversItsSubjectWhileTheListingStaysAsItWas(t *testing.T) {
	o := start(t)
	hit := bank.Hit("pair")
	hit.Listed = 1
	released := o.releaseAnn(hit)
	o.ImportList()
	o.Equal(o.Check(o.annsRef(), hit), released)
	o.Equal(o.Check(bank.CustomerRef(o.bob), hit).Status, screening.Open)
	hit.Listed = o.ImportList().Set
	o.Equal([]any{o.Check(o.annsRef(), hit).Status, o.annPays()}, []any{screening.Open, false})
}

func TestAReportCoversItsSubjectOnly(t *testing.T) {
	o := start(t)
	hit := screening.Finding{Pair: "pair", Sealed: "sealed"}
	o.Check(o.annsRef(), hit)
	reported := o.Decide(o.annsRef().ID, screening.Report)
	o.Equal(o.Check(o.annsRef(), hit), reported)
	o.Equal(o.Check(bank.CustomerRef(o.bob), hit).Status, screening.Open)
}

func TestAnUpgradeConfinesEarlierReleasesAndKeepsFalseAlarms(t *testing.T) {
	o := open(bank.New(t, fsmtest.Options{Version: 3}))
	o.Check(o.annsRef(), bank.Hit("namesake"))
	o.Decide(o.annsRef().ID, screening.FalseAlarm)
	released := o.releaseAnn(bank.Hit("listed"))
	o.Equal(o.Check(bank.CustomerRef(o.bob), bank.Hit("listed")).Status, screening.Status(""))

	bank.By(o.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 4})
	o.Equal(o.Check(o.annsRef(), bank.Hit("listed")), released)
	o.Equal(o.Check(bank.CustomerRef(o.bob), bank.Hit("namesake")).Status, screening.Status(""))
	o.Equal(o.Check(bank.CustomerRef(o.bob), bank.Hit("listed")).Status, screening.Open)
}
