package repair

import (
	"context"
	"errors"
	"fmt"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/fsm/modules"
	"coffer/node/keystore"
	"coffer/node/offline"
	"coffer/snapshot"
	"coffer/store"
)

// replayLog applies this node's log to the state at a path, which is empty if there is no file. The result must have
// the digests that the log asserts. Only a sole voter knows that all its entries count. For any other node, replayLog
// only checks that the log continues the state, and raft applies what is committed.
func (r *repair) replayLog(ctx context.Context, path string) error {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	options := r.stateAt(path)
	options.Fatal = fail
	db, err := store.Open(options)
	if err != nil {
		return err
	}
	err = r.replayOn(ctx, db, fail)
	if ctx.Err() != nil {
		err = context.Cause(ctx)
	}
	if err != nil {
		return errors.Join(err, db.Abandon())
	}
	return db.Close()
}

func (r *repair) replayOn(ctx context.Context, db *store.DB, fail func(error)) (err error) {
	applied, err := db.DurableApplied()
	if err != nil {
		return err
	}
	log, err := cluster.OpenRecovery(r.files(applied), snapshot.NewExchange(snapshot.Config{DB: db}))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, log.Close()) }()
	err = checkSameHistory(log, applied)
	if err != nil {
		return err
	}
	members, err := offline.NewestMembers(applied, log.Summary())
	if err != nil || len(votersBeside(r.Dir.Identity.NodeID, members)) > 0 {
		return err
	}
	salt, salts, err := keystore.ParseSalts(r.Salt)
	if err != nil {
		return err
	}
	diverged := func(index uint64) {
		fail(fmt.Errorf("replaying the log gives a different state at entry %d than the node originally had", index))
	}
	halted := func(err error) {
		fail(fmt.Errorf("the log cannot be replayed; check that COFFER_HMAC_KEY and the Coffer release are those that the node ran with: %w", err))
	}
	machine, err := fsm.NewMachine(fsm.Options{
		DB: db, Modules: modules.All(), Salt: salt, Salts: salts, Node: r.Dir.Identity.NodeID, Retention: modules.Retention,
		Logger: r.Logger, Halt: halted, Observe: fsm.Observer{Diverged: diverged},
	})
	if err != nil {
		return err
	}
	_, err = log.Replay(ctx, machine, nil)
	return err
}

// checkSameHistory refuses the state of a clone of this node, whose entries have the same numbers and terms as its own.
// A state records the leader's clock at its last command to the microsecond, and that tells them apart.
func checkSameHistory(log *cluster.Recovery, applied store.Applied) error {
	command, err := log.LastAppliedCommand()
	if err != nil || command == nil {
		return err
	}
	entry, err := fsm.OpenEntry(command)
	if err != nil {
		return err
	}
	if entry.Time != applied.Clock {
		return fmt.Errorf("entry %d of the backup differs from the one in this node's log, so the backup comes from a copy of the data directory that ran separately", applied.Index)
	}
	return nil
}
