package compliance_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/regulatory"
	"coffer/fsm/settings"
	"coffer/store"
)

func TestAReportHasADeadlineFromVersion4On(t *testing.T) {
	d := newDesk(bank.New(t, fsmtest.Options{Version: 3}))
	filing := regulatory.Filing{Jurisdiction: "US", Type: "SAR"}
	d.Equal(fsmtest.Must(d.Machine, compliance.AddReport, filing).Due, store.Time(0))

	bank.By(d.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 4})
	d.Set(settings.FilingDays.Name, "US:30")
	filing.DetectedAt = d.Clock
	d.Equal(fsmtest.Must(d.Machine, compliance.AddReport, filing).Due, filing.DetectedAt.Add(30*store.Day))
}
