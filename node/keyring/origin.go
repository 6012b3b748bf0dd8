package keyring

import (
	"context"

	"coffer/fsm"
	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/settings"
	"coffer/store"
)

// BeginOrigin lets a node sign again whose restore has asked for that. It leaves the step to operators under dual
// control, with witnesses, which may hold a later checkpoint, and if its keys are not those that have signed before.
func (k *Keyring) BeginOrigin(ctx context.Context) error {
	note := k.Dir.Identity.Epoch
	if note == nil || !note.BeginsOrigin {
		return nil
	}
	keys, unusable := k.PublicAuditKeys()
	var isDue bool
	err := k.Reader.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		signer, hasSigned := checkpoint.InForce(v)
		needsPerson := settings.DualControl.Of(v) || len(settings.Witnesses.Of(v)) > 0 || unusable != nil || hasSigned && signer.Keys != keys
		isDue = v.Applied().Epoch == note.Number && checkpoint.NeedsOrigin(v) && !needsPerson
		return nil
	})
	if err != nil || !isDue {
		return err
	}
	restorer := fsm.NewCaller(ctx, fsm.Origin{Actor: fsm.Actor{Kind: fsm.Operator, ID: "restore"}})
	_, err = checkpoint.BeginOrigin.Submit(restorer, k.Proposer, checkpoint.Beginning{Keys: keys})
	_, isRejected := fsm.AsRejection(err)
	if isRejected {
		k.Logger.Warn("no origin was begun: run coffer audit begin-origin", "err", err)
		return nil
	}
	return err
}
