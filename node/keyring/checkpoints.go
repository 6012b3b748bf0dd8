package keyring

import (
	"context"
	"time"

	"coffer/fsm"
	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/settings"
	"coffer/ledgerchain"
	"coffer/node/task"
	"coffer/store"
)

// PublishCheckpoints signs the applied tree when it has grown, once in an interval at most.
// A reason not to sign lasts until an operator acts, so it is logged once.
func (k *Keyring) PublishCheckpoints() task.Task {
	var interval task.Interval
	var tiles ledgerchain.TileCache
	var told string
	return task.Task{
		Name: "checkpoints",
		Next: func(r store.Reader, now store.Time) (store.Time, bool) {
			interval.Length = time.Duration(settings.CheckpointEvery.Of(r)) * time.Microsecond
			due, _ := interval.Next(r, now)
			return due, interval.Length > 0 && checkpoint.Due(r)
		},
		Pass: func(ctx context.Context, lead task.Lead) error {
			interval.Begin()
			var signed checkpoint.Publication
			err := lead.Read(ctx, fsm.Stale, func(v *store.View) (err error) {
				signed, err = k.SignCheckpoint(v, ledgerchain.StoredTiles{State: v, Cache: &tiles})
				return err
			})
			switch {
			case err == nil:
				told = ""
				_, err = checkpoint.Publish.Submit(lead.Caller(ctx), lead, signed)
				return err
			case err.Error() != told && ctx.Err() == nil:
				told = err.Error()
				k.Logger.Warn("no checkpoint is signed", "err", err)
			}
			return nil
		},
	}
}

// SignCheckpoint signs the tree of a view, unless that does not extend the last signed one.
func (k *Keyring) SignCheckpoint(v *store.View, tiles ledgerchain.TileReader) (none checkpoint.Publication, err error) {
	defer store.OnDamage(func(damage error) { err = damage })
	signer, keys, err := k.SignerIn(v)
	if err != nil {
		return none, err
	}
	if last, ok := checkpoint.Latest(v); ok {
		if err := last.CheckExtended(v, tiles); err != nil {
			return none, err
		}
	}
	state, err := ledgerchain.StateOf(v)
	if err != nil {
		return none, err
	}
	key, err := ledgerchain.NewSigner(signer.Origin(), keys.Log)
	if err != nil {
		return none, err
	}
	note, err := ledgerchain.Checkpoint{Origin: signer.Origin(), Size: state.Tree.Size(), Root: state.Tree.Root()}.Sign(key)
	return checkpoint.Publication{Note: note, Tree: state.Tree.AppendBytes(nil), Keys: keys.Public()}, err
}
