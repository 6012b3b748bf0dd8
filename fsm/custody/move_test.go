package custody_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/custody"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/store"
)

func TestAPlannedMoveBeginsNoBranchNoOriginAndNoPause(t *testing.T) {
	d := start(t)
	d.AsNode(func() { fsmtest.Must(d.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Complete: true}) })
	next := bank.By(d.Bank, d.Customer("bob"), custody.Allocate, forBitcoin).Address
	d.Equal([]uint32{next.Branch, next.Index}, []uint32{0, 1})
	d.Read(func(v *store.View) {
		d.Equal(checkpoint.NeedsOrigin(v), false)
		d.Equal(payment.RestoreOf(v, identity.VirtuOZ).Open(), false)
	})
}
