package repair

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/node/datadir"
	"coffer/node/envelope"
	"coffer/node/exit"
	"coffer/node/offline"
	"coffer/node/offsite"
	"coffer/node/offsite/replay"
	"coffer/snapshot"
	"coffer/store"
	"coffer/store/osfile"
)

// base is an earlier state of this node's own, which its log may continue.
type base struct {
	name  string
	build func(ctx context.Context, path string) error
}

// rebuild repairs a node without the help of a peer. It loses no entry, or else changes nothing.
func (r *repair) rebuild(ctx context.Context) (source string, err error) {
	if r.log.Broken != nil {
		return "", r.advice()
	}
	if r.damage.Kind != datadir.Outvoted && r.verifyOwnState(ctx) == nil {
		return "its own state, which passes all checks now", nil
	}
	var failures []error
	for _, b := range r.bases() {
		err := r.rebuildOn(ctx, b)
		if err == nil || errors.Is(err, exit.ErrDiskFull) || ctx.Err() != nil {
			return b.name, err
		}
		failures = append(failures, fmt.Errorf("the node cannot be repaired from %s: %w", b.name, err))
		r.Logger.Warn("a source of the repair is passed over", "source", b.name, "err", err)
	}
	return "", errors.Join(append(failures, r.advice())...)
}

func (r *repair) bases() (all []base) {
	for _, backup := range r.Backups {
		build := func(ctx context.Context, path string) error { return r.loadBackup(ctx, backup, path) }
		all = append(all, base{"the backup " + backup, build})
	}
	// A node that has joined knew its epoch only from its state, and the store may have several histories.
	knowsEpoch := !r.Dir.Identity.Joined || r.Dir.Identity.Epoch != nil
	if r.Offsite != nil && knowsEpoch {
		all = append(all, base{"the offsite store", r.loadOffsite})
	}
	if r.log.First == 1 && r.log.LastDamaged == 0 {
		all = append(all, base{"its log", func(context.Context, string) error { return nil }})
	}
	return all
}

func (r *repair) rebuildOn(ctx context.Context, b base) error {
	aside, err := r.newAside()
	if err != nil {
		return err
	}
	old, errOld := os.Stat(r.Dir.File(datadir.StateFile))
	if errOld == nil {
		err = r.checkRoom(old.Size())
	}
	if err == nil {
		err = b.build(ctx, aside)
	}
	if err == nil && r.log.LastDamaged > 0 {
		err = cluster.DropEntries(r.files(store.Applied{}), r.log.LastDamaged) // The base holds them.
	}
	if err == nil {
		err = r.replayLog(ctx, aside)
	}
	if err != nil {
		return err
	}
	return r.install(aside)
}

// oldestUsable is the first entry of the log from which on all are sound. A base must hold it, so that their terms can be compared.
func (r *repair) oldestUsable() uint64 { return max(r.log.First, r.log.LastDamaged+1) }

func (r *repair) checkReachesLog(index uint64) error {
	if index < r.oldestUsable() {
		return fmt.Errorf("its data ends at log entry %d, so repairing from it would lose the entries %d to %d", index, index+1, r.log.Last)
	}
	return nil
}

func (r *repair) loadBackup(ctx context.Context, backup, path string) error {
	file, err := os.Open(backup)
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }() // It is only read.
	stream, _, err := r.BackupKeys.Open(file)
	if errors.Is(err, envelope.ErrEncrypted) {
		return fmt.Errorf("%w; pass the backup's secret key to coffer repair with --key-file", err)
	}
	if err != nil {
		return err
	}
	header, err := snapshot.Inspect(stream)
	if err != nil {
		return err
	}
	size, err := file.Seek(0, io.SeekEnd)
	if err != nil {
		return err
	}
	whole, _, err := r.BackupKeys.Open(io.NewSectionReader(file, 0, size))
	if err != nil {
		return err
	}
	if r.wasRestoredFrom(header) {
		return r.restoreAgain(ctx, whole, header, path)
	}
	err = cmp.Or(r.checkOrigin(header), r.checkReachesLog(header.Index))
	if err != nil {
		return err
	}
	return r.load(ctx, whole, size, path)
}

// wasRestoredFrom reports whether a restore has made this node of a backup, and the log still has every entry since.
func (r *repair) wasRestoredFrom(h snapshot.Header) bool {
	clusterID, index := offline.RestoredFrom(r.Dir.Identity)
	return r.hasLogSinceRestore() && h.ClusterID == clusterID && h.Index == index && h.Epoch < r.Dir.Identity.Epoch.Number
}

// restoreAgain builds the state with which this node has begun.
func (r *repair) restoreAgain(ctx context.Context, backup io.Reader, h snapshot.Header, path string) error {
	id := r.Dir.Identity
	_, _, err := snapshot.Restore(ctx, backup, snapshot.Restoration{
		DataDir: filepath.Dir(path), Schema: r.schema, Stamp: id.Stamp(), Sums: offline.Sums, Newest: fsm.NewestVersion,
		ClusterID: id.ClusterID, SameCluster: id.ClusterID == h.ClusterID, Epoch: id.Epoch.Number,
		NodeID: id.NodeID, Address: id.NodeID, // A node with a port announces its address at its start.
		Check: offline.CheckWithoutArchive(ctx, r.Salt),
	})
	return err
}

func (r *repair) loadOffsite(ctx context.Context, path string) error {
	from, err := r.Offsite(ctx)
	if err != nil {
		return err
	}
	state, err := replay.Open(replay.Options{Store: from, Path: path, Scratch: r.Dir.File(datadir.SnapshotDir), Salt: r.Salt, Sums: offline.Sums})
	if err != nil {
		return err
	}
	end := offsite.Position{Epoch: snapshot.FirstEpoch, Index: offsite.ToTheEnd}
	if note := r.Dir.Identity.Epoch; note != nil {
		end.Epoch = note.Number
	}
	err = state.Reach(ctx, offsite.Goal{Position: end})
	if err != nil {
		return errors.Join(err, state.Close())
	}
	applied := state.Applied()
	err = errors.Join(state.Close(), r.checkOrigin(state.Summary.Header), r.checkReachesLog(applied.Index))
	if err != nil {
		return err
	}
	return store.Relabel(state.File(), r.Dir.Identity.Stamp(), applied)
}

// verifyOwnState keeps a sound file from being replaced. The damage may have been in memory or on the way from the disk,
// or an operator may have put a sound file back.
func (r *repair) verifyOwnState(ctx context.Context) error {
	path := r.Dir.File(datadir.StateFile)
	osfile.ForgetPath(path)
	err := r.checkFits(path)
	if err != nil {
		return err
	}
	return r.inspect(path, func(db *store.DB, _ store.Applied) error {
		return offline.CheckFile(ctx, db, r.Salt)
	})
}
