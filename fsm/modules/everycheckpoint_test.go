package modules_test

import (
	"coffer/fsm"
	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
)

// checkpoints are signed again after a restore, with other keys, and cosigned.
func checkpoints(b *bank.Bank) {
	defer b.As(b.Actor)
	b.As(fsm.Actor{Kind: fsm.Operator, ID: "root"})
	frozen := fsm.AlarmChange{Kind: fsm.Diverged, Node: "node-2"} // no entry is written while it lasts
	fsmtest.Must(b.Machine, fsm.DisarmAlarm, frozen)
	fsmtest.Must(b.Machine, checkpoint.BeginOrigin, checkpoint.Beginning{Keys: bank.AuditKeys(1)})
	b.AsNode(func() { fsmtest.Must(b.Machine, fsm.RaiseAlarm, frozen) })
	fsmtest.Must(b.Machine, checkpoint.RotateKeys, bank.AuditKeys(2))
	signed := b.Checkpoint(2)
	b.AsNode(func() { fsmtest.Must(b.Machine, checkpoint.Publish, signed) })
	fsmtest.Must(b.Machine, checkpoint.Cosign, b.Cosignature("witness.example.org/w1", signed))
}
