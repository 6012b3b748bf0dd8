package approval_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/store"
)

func TestTheRandomTagOfAnOriginDoesNotMakeItsRequestStale(t *testing.T) {
	o := control(bank.New(t, fsmtest.Options{}))
	o.AsNode(func() { fsmtest.Must(o.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2}) })
	id := o.wants(checkpoint.BeginOrigin.Name, func() error {
		return bank.Submit(o.Bank, checkpoint.BeginOrigin, checkpoint.Beginning{Keys: bank.AuditKeys(1)})
	})
	o.As(bob)
	fsmtest.Must(o.Machine, approval.ApproveDanger, approval.Decide{ID: id})
	o.Read(func(v *store.View) {
		signer, _ := checkpoint.InForce(v)
		o.Equal(len(signer.Tag), 12)
	})
}
