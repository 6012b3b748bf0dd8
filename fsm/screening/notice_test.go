package screening_test

import (
	"slices"
	"testing"

	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/screening"
	"coffer/store"
)

var (
	large  = screening.Rule{Name: "large", Currency: "KZT", Amount: 1000}
	notice = screening.Rule{Name: screening.TooManyEntries, Count: 1000, Hours: 72}
)

// raiseOnAnn records an alert of each rule, and returns the case that is open then. That is zero if there is none.
func (o *office) raiseOnAnn(fired ...screening.Rule) (open screening.Case) {
	o.Helper()
	rules := bank.By(o.Bank, bank.Root, screening.SetRules, screening.Rules{Rules: []screening.Rule{large}})
	alerts := screening.Alerts{From: rules.From, To: rules.From}
	for _, rule := range fired {
		alerts.Raised = append(alerts.Raised, screening.Raised{Rule: rule, Version: rules.Version, Customer: o.annsRef(), Transactions: []string{"tx_1"}})
	}
	bank.By(o.Bank, leader, screening.RecordAlerts, alerts)
	o.Read(func(v *store.View) {
		for _, c := range screening.Cases(v, screening.Open, nil) {
			open = c
		}
	})
	return open
}

func (o *office) clearAlerts(c screening.Case) {
	o.Helper()
	_, err := o.DecideAs(carol, bank.Decision(c, screening.FalseAlarm))
	o.Equal(err, nil)
}

func TestOfficersGetOneNoticeAYearAboutACustomer(t *testing.T) {
	o := start(t)
	first := o.raiseOnAnn(notice, notice)
	o.Equal(len(first.Alerts), 1)
	o.Equal(o.raiseOnAnn(notice), first)
	o.clearAlerts(first)

	o.Advance(364 * store.Day)
	o.Equal(o.raiseOnAnn(notice), screening.Case{})
	o.Equal(len(o.raiseOnAnn(notice, large).Alerts), 1)
	o.Advance(store.Day)
	o.Equal(len(o.raiseOnAnn(notice).Alerts), 2)
}

func TestANoticeThatAFullCaseOmitsComesAgain(t *testing.T) {
	o := start(t)
	full := o.raiseOnAnn(append(slices.Repeat([]screening.Rule{large}, 100), notice)...)
	o.Equal(full.Omitted, int64(1))
	o.clearAlerts(full)
	o.Equal(len(o.raiseOnAnn(notice).Alerts), 1)
}
