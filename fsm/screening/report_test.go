package screening_test

import (
	"testing"
	"time"

	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/regulatory"
	"coffer/fsm/screening"
	"coffer/store"
)

func (o *office) reportOf(c screening.Case) (r regulatory.Report) {
	o.Read(func(v *store.View) { r = c.ReportOf(v) })
	return r
}

func TestTheReportOfABlockIsDueInTenBusinessDays(t *testing.T) {
	for day, want := range map[int]string{2: "Fri Oct 16", 3: "Fri Oct 16", 4: "Fri Oct 16", 5: "Mon Oct 19", 8: "Thu Oct 22"} {
		o := start(t)
		o.Clock = store.TimeOf(time.Date(2026, time.October, day, 12, 0, 0, 0, time.UTC))
		o.Stop(o.annsRef())
		draft := o.reportOf(o.Decide(o.annsRef().ID, screening.Block))
		o.Equal(draft.Deadline().Std().UTC().Format("Mon Jan 2"), want)
	}
}

func TestAReportIsFiledOnce(t *testing.T) {
	o := start(t)
	o.Stop(o.annsRef())
	blocked := o.Decide(o.annsRef().ID, screening.Block)
	draft := o.reportOf(blocked)
	o.Equal([]any{draft.Status, draft.Case, draft.Filing.Subject}, []any{regulatory.Draft, blocked.ID, o.annsRef().ID})
	filing := screening.Filing{Case: blocked.ID, Reference: "sealed number"}
	filed := o.reportOf(bank.By(o.Bank, o.olga, screening.FileReport, filing))
	o.Equal([]any{filed.Status, filed.Filing.Reference, filed.Filing.Supersedes}, []any{regulatory.Filed, "sealed number", draft.ID})
	o.Equal(filed.CreatedBy, store.ID(o.olga.ID))
	_ = refuses(o.Bank, o.olga, screening.FileReport, filing, screening.ErrNoDraft)
}

func TestAFalseAlarmDraftsNoReport(t *testing.T) {
	o := start(t)
	o.Stop(o.annsRef())
	o.Equal(o.reportOf(o.Decide(o.annsRef().ID, screening.FalseAlarm)), regulatory.Report{})
}
