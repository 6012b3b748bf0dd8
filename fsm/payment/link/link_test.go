package link_test

import (
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/fsm/settings"
	"coffer/store"
)

func TestABatchHasOneUploadUntilAPersonResendsTheSameContent(t *testing.T) {
	l := open(bank.New(t, fsmtest.Options{}))
	bank.By(l.Bank, node, link.BeginSending, l.upload("a"))
	l.refuses(l.upload("b"), link.ErrBatchState)
	l.send()
	fsmtest.Must(l.Machine, link.Resend, again)
	second := l.upload("b")
	l.refuses(second, link.ErrBatchState)
	second.Resends = 1
	altered := second
	altered.SHA256 = link.Hash(strings.Repeat("b", 64))
	l.refuses(altered, link.ErrBatchState)
	bank.By(l.Bank, node, link.BeginSending, second)
	bank.By(l.Bank, node, link.FinishSending, link.Renamed{Tenant: tenant, Number: 1, Part: "a"})
	l.Read(func(v *store.View) { l.Equal(len(link.Outgoing(v, tenant)), 1) })
}

func TestAnUploadIsEitherCancelledOrWholeWhicheverLeaderComesFirst(t *testing.T) {
	l := open(bank.New(t, fsmtest.Options{}))
	a := link.Renamed{Tenant: tenant, Number: 1, Part: "a"}
	bank.By(l.Bank, node, link.BeginUpload, l.upload("a"))
	_ = fsmtest.Rejects(l.Machine, link.WriteOut, first, link.ErrBatchState)
	l.Equal(bank.By(l.Bank, node, link.RetryUpload, a).Status, link.Sending)
	l.Equal(bank.By(l.Bank, node, link.CancelUpload, a).Progress, link.Cancelled)
	l.refuses(l.upload("a"), link.ErrBatchState)
	l.Equal(bank.By(l.Bank, node, link.RetryUpload, a).Status, link.Made)

	b := link.Renamed{Tenant: tenant, Number: 1, Part: "b"}
	bank.By(l.Bank, node, link.BeginUpload, l.upload("b"))
	bank.By(l.Bank, node, link.BeginSending, l.upload("b"))
	l.Equal(bank.By(l.Bank, node, link.CancelUpload, b).Progress, link.Whole)
	l.Equal(bank.By(l.Bank, node, link.RetryUpload, b).Status, link.Sending)
}

func TestABatchThatAPersonHasWrittenOutNeverLeaves(t *testing.T) {
	l := open(bank.New(t, fsmtest.Options{}))
	l.Equal(fsmtest.Must(l.Machine, link.WriteOut, first).Status, link.Exported)
	l.refuses(l.upload("a"), link.ErrBatchState)
	fsmtest.Must(l.Machine, link.Confirm, first)
	_ = fsmtest.Rejects(l.Machine, link.Resend, again, link.ErrBatchState)
}

func TestABatchWithAPayoutThatWasGivenBackNeverLeaves(t *testing.T) {
	l := open(bank.New(t, fsmtest.Options{}))
	fsmtest.Must(l.Machine, payment.ImportOutcomes, payment.Outcomes{Tenant: tenant, Rows: []payment.Outcome{{Payout: l.payouts[0], Returned: true, External: "R"}}})
	l.refuses(l.upload("a"), link.ErrBatchState)
	fsmtest.Must(l.Machine, link.Confirm, first)
	_ = fsmtest.Rejects(l.Machine, link.Resend, again, link.ErrBatchState)
}

func TestARestoreStopsTheLinkAndItsBatchesLeaveOnlyByResend(t *testing.T) {
	l := open(bank.New(t, fsmtest.Options{Version: 6}))
	l.Set(settings.LegacyPauseExports.Name, "0") // The link stops even where exports do not pause.
	l.restore()
	l.Equal(l.alarms(), link.BankLink)
	l.refuses(l.upload("a"), link.ErrChanged)
	_ = fsmtest.Rejects(l.Machine, link.Start, l.starting(), payment.ErrPaused)
	fsmtest.Must(l.Machine, payment.ResumeExports, payment.Resume{Tenant: tenant, Epoch: 2})
	fsmtest.Must(l.Machine, link.Start, l.starting())
	l.Equal(l.alarms(), "")
	u := l.upload("a")
	l.refuses(u, link.ErrBatchState)
	u.Resends = fsmtest.Must(l.Machine, link.Resend, link.Resending{Tenant: tenant, Number: 1, Epoch: 2}).Resends
	l.Equal(bank.By(l.Bank, node, link.BeginSending, u).Status, link.Sending)
}

func TestAPlannedMoveLetsTheLinkRunOn(t *testing.T) {
	l := open(bank.New(t, fsmtest.Options{}))
	bank.By(l.Bank, node, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "moved", Complete: true})
	l.send()
	l.Equal(l.alarms(), "")
}

func TestAnotherHostKeyAlarmsAtOnce(t *testing.T) {
	l := open(bank.New(t, fsmtest.Options{}))
	bank.By(l.Bank, node, link.RecordAttempt, link.Attempt{Link: l.ref(), Direction: link.Fetch, Fault: "sealed", WrongHostKey: true})
	bank.By(l.Bank, node, link.RecordAttempt, link.Attempt{Link: l.ref(), Direction: link.Send})
	l.Equal(l.alarms(), link.BankLink)
	bank.By(l.Bank, node, link.RecordAttempt, link.Attempt{Link: l.ref(), Direction: link.Fetch})
	l.Equal(l.alarms(), "")
}

var dave = fsm.Actor{Kind: fsm.Operator, ID: "dave", From: "dave@b"}

func wish[In, Out any](l *linked, c fsm.Command[In, Out], in In) approval.Decide {
	l.Helper()
	id, _ := fsmtest.Rejects(l.Machine, c, in, fsm.ErrSecondOperator).Detail("approvalId")
	return approval.Decide{ID: store.ID(id.Text)}
}

func TestOnlyStoppingTakesOnePerson(t *testing.T) {
	l := open(bank.New(t, fsmtest.Options{}))
	l.send()
	bank.By(l.Bank, node, link.RecordBacklog, link.Backlog{Link: l.ref(), Files: []link.File{{SHA256: hash, Status: link.Held}}})
	l.As(fsm.Actor{Kind: fsm.Operator, ID: "carol", From: "carol@a"})
	fsmtest.Must(l.Machine, settings.UpdateSettings, settings.Update{Changes: []settings.Change{{Name: "COFFER_DUAL_CONTROL", Text: "1"}}})
	fsmtest.Must(l.Machine, link.Stop, named)
	ofOldValues := wish(l, link.Start, l.starting())
	bank.By(l.Bank, dave, approval.ApproveDanger, wish(l, link.Set, config))
	bank.By(l.Bank, dave, approval.ApproveDanger, wish(l, link.Start, l.starting()))
	bank.By(l.Bank, dave, approval.ApproveDanger, wish(l, link.Resend, again))
	bank.By(l.Bank, dave, approval.ApproveDanger, wish(l, link.Accept, link.Acceptance{Tenant: tenant, Hash: hash}))
	l.Read(func(v *store.View) {
		l.Equal(link.StatusOf(v, tenant, hash), link.Accepted)
		l.Equal(len(link.Outgoing(v, tenant)), 1)
	})
	bank.By(l.Bank, dave, approval.ApproveDanger, wish(l, link.Dismiss, link.Acceptance{Tenant: tenant, Hash: hash}))
	l.Equal(l.alarms(), "")
	l.As(dave)
	_ = fsmtest.Rejects(l.Machine, approval.ApproveDanger, ofOldValues, link.ErrChanged)
}
