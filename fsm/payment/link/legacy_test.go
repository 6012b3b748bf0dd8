package link_test

import (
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

func finalize(b *bank.Bank) { bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 7}) }

func TestABatchFromBeforeVersion5NeverCountsAsSentOnce(t *testing.T) {
	for version, isRequeued := range map[uint32]bool{4: false, 5: true} {
		l := open(bank.New(t, fsmtest.Options{Version: version}))
		l.send()
		finalize(l.Bank)
		l.Equal(bank.Submit(l.Bank, payment.RequeueBatch, requeueFirst) == nil, isRequeued)
	}
}

func TestWritingOutASentBatchIsRecordedFromVersion5On(t *testing.T) {
	for version, isRecorded := range map[uint32]bool{4: false, 5: true} {
		l := open(bank.New(t, fsmtest.Options{Version: version}))
		l.send()
		fsmtest.Must(l.Machine, link.WriteOut, first)
		l.Read(func(v *store.View) {
			b, _ := link.BatchOf(v, tenant, 1)
			l.Equal(b.WrittenOut, isRecorded)
		})
	}
}

func TestAtLevel4AnAcceptedFileIsNotTiedToItsPlan(t *testing.T) {
	for isFinalized, want := range map[bool]payment.PlanID{false: "", true: "plan"} {
		l := open(bank.New(t, fsmtest.Options{Version: 6}))
		l.Set(settings.LegacyGuardLevel.Name, "4")
		if isFinalized {
			finalize(l.Bank)
		}
		bank.By(l.Bank, node, link.RecordBacklog, link.Backlog{Link: l.ref(), Files: []link.File{{SHA256: hash, Status: link.Held, Plan: "plan"}}})
		l.SwitchDualControlOn()
		l.As(bank.FirstOperator)
		bank.By(l.Bank, bank.SecondOperator, approval.ApproveDanger, wish(l, link.Accept, link.Acceptance{Tenant: tenant, Hash: hash}))
		l.Read(func(v *store.View) { l.Equal(link.AgreedPlan(v, tenant, hash), want) })
	}
}
