package node

import (
	"context"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"coffer/fsm"
	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/settings"
	"coffer/ledgerchain"
	"coffer/node/task"
	"coffer/store"
)

// publishCheckpoints signs the applied tree when it has grown, once in an interval at most.
// A reason not to sign lasts until an operator acts, so it is logged once.
func (n *Node) publishCheckpoints() task.Task {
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
				signed, err = n.signCheckpoint(v, ledgerchain.StoredTiles{State: v, Cache: &tiles})
				return err
			})
			switch {
			case err == nil:
				told = ""
				_, err = checkpoint.Publish.Submit(lead.Caller(ctx), lead, signed)
				return err
			case err.Error() != told && ctx.Err() == nil:
				told = err.Error()
				n.logger.Warn("no checkpoint is signed", "err", err)
			}
			return nil
		},
	}
}

// signCheckpoint signs the tree of a view, unless that does not extend the last signed one.
func (n *Node) signCheckpoint(v *store.View, tiles ledgerchain.TileReader) (none checkpoint.Publication, err error) {
	defer store.OnDamage(func(damage error) { err = damage })
	signer, keys, err := n.signerIn(v)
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

// watchCheckpoints exports how far signatures reach, and whether this node could go on with them.
func (m *metrics) watchCheckpoints(n *Node) {
	size := describe("coffer_checkpoint_size", "Entries that the latest checkpoint covers.")
	lag := describe("coffer_checkpoint_lag_seconds", "Age of the oldest entry that no checkpoint covers; 0 without one.")
	able := describe("coffer_checkpoint_can_sign", "1 if this node has the keys in force and the epoch has its origin.")
	m.registry.MustRegister(&optionalGauges{[]*prometheus.Desc{size, lag, able}, func(export exporter) {
		defer store.OnDamage(func(damage error) { n.logger.Warn("checkpoints are not measured", "err", damage) })
		v := n.db.Latest()
		defer v.Close()
		latest, _ := checkpoint.Latest(v)
		var age, canSign float64
		if latest.Size < ledgerchain.Size(v) {
			oldest, _ := ledgerchain.EntryAt(v, max(latest.Size, ledgerchain.Journal().First(v))) // A scrape never waits for the archive.
			age = max(0, n.Now().Sub(time.UnixMicro(oldest.Time)).Seconds())
		}
		if _, _, err := n.signerIn(v); err == nil {
			canSign = 1
		}
		export(size, float64(latest.Size))
		export(lag, age)
		export(able, canSign)
	}})
}
