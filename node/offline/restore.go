package offline

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/fsm/modules"
	"coffer/http/api/secret"
	"coffer/node/datadir"
	"coffer/node/display"
	"coffer/node/envelope"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/node/listen"
	"coffer/snapshot"
	"coffer/store"
)

// RestoreFlags are those of `coffer backup restore`.
type RestoreFlags struct {
	DataDir     string
	File        string
	Secrets     []string
	Salt        keystore.Secret
	SameCluster bool   // keep the cluster's id; its old nodes must never start again
	Rehearsal   bool   // mark the directory for good as that of a node that calls nobody
	Epoch       uint32 // with SameCluster, above that of every node
	Advertise   string // of the cluster port; empty for a node without peers
	ArchiveDir  string // gets the copies of the archive files that lie beside File, or in BackupDir
	BackupDir   string // may be empty
	Terminal    *os.File
	// KeepsOwnArchive puts the archive into DataDir. ArchiveDir is then only read, for files that have no copy.
	KeepsOwnArchive bool
	// DataKeys may be nil. If they open the backup but no node would start with them, the report says so.
	DataKeys *secret.DataKeys
	// Lookup is the environment, which has the keys for a backup of 8e3049b; nil for none.
	Lookup func(string) (string, bool)
}

// RestoreBackup makes the directory of a sole voter from a container. It is a
// new cluster unless the flags say that the old one is gone. What it refuses has
// changed nothing.
func RestoreBackup(ctx context.Context, f RestoreFlags) (r BackupReport, err error) {
	if err := f.check(); err != nil {
		return r, err
	}
	r, archives, err := inspectBackup(f.File, f.keys())
	if err != nil {
		return r, err
	}
	copies, err := findArchiveCopies(archives, f.keys(), filepath.Dir(f.File), f.BackupDir)
	if err != nil && f.ArchiveDir == "" {
		return r, err
	}
	if r.Rehearsal && !f.Rehearsal {
		return r, exit.Refused("%s is a backup of a test restore, whose payments are not real; it can be restored only with --rehearsal", f.File)
	}
	if r.Damage != "" && !f.Rehearsal {
		return r, exit.Refused("%s is a salvaged copy of a damaged node, so rows may be missing or outdated; it can be restored only as a test restore, with --rehearsal", f.File)
	}
	d, err := datadir.EmptyForRestore(f.DataDir)
	if err != nil {
		return r, err
	}
	d.Identity = datadir.Identity{NodeID: d.Identity.NodeID, ClusterID: datadir.RandomHex(16), LedgerID: r.LedgerID}
	if f.SameCluster {
		d.Identity.ClusterID = r.ClusterID
	}
	if f.Rehearsal {
		d.Identity.ClusterID, f.Advertise = datadir.NewRehearsalID(), ""
	}
	var applied store.Applied
	err = f.restoreArchive(ctx, copies, &r)
	if err == nil {
		applied, err = restore(d, ctx, f, &r)
	}
	if err == nil {
		err = begin(d, applied, datadir.EpochNote{Reason: fmt.Sprintf(restoreReason, r.ClusterID, r.Index), Salvaged: r.Damage != ""})
		r.ClusterID, r.Epoch = d.Identity.ClusterID, applied.Epoch
		r.Rehearsal = f.Rehearsal
	}
	if err != nil {
		return r, errors.Join(err, d.Clear(), d.Leave())
	}
	return r, d.Close()
}

// restoreReason is the reason of the epoch that a restore begins. RestoredFrom reads it, also from earlier releases, so its words must stay.
const restoreReason = "restored from a backup of cluster %s at entry %d"

// RestoredFrom names the backup with which a node's epoch has begun. The index is 0 if it has begun otherwise.
func RestoredFrom(id datadir.Identity) (clusterID string, index uint64) {
	if id.Epoch != nil {
		_, _ = fmt.Sscanf(id.Epoch.Reason, restoreReason, &clusterID, &index) // Another reason leaves the index 0.
	}
	return clusterID, index
}

func (f *RestoreFlags) keys() envelope.Keys {
	return envelope.Keys{Secrets: f.Secrets, Data: f.DataKeys}
}

func (f *RestoreFlags) check() error {
	if f.SameCluster && f.Rehearsal {
		return exit.Usage{Err: errors.New("--rehearsal and --same-cluster cannot be combined: a test restore always creates a separate cluster")}
	}
	if f.SameCluster && f.Epoch == 0 {
		return exit.Usage{Err: errors.New("--same-cluster needs --epoch: give a number above the epoch of every old node. The epoch rises with each recovery or restore; to see it, run coffer recover --inspect on each old node")}
	}
	if !f.SameCluster && f.Epoch > 0 {
		return exit.Usage{Err: errors.New("--epoch needs --same-cluster: a restore into a new cluster chooses the epoch automatically")}
	}
	if err := listen.CheckHostPort("--cluster-addr", f.Advertise); err != nil {
		return exit.Usage{Err: err}
	}
	return nil
}

// restore builds state.db.
func restore(d *datadir.DataDir, ctx context.Context, f RestoreFlags, r *BackupReport) (applied store.Applied, err error) {
	schema, err := fsm.Schema(modules.All())
	if err != nil {
		return applied, err
	}
	address := f.Advertise
	if address == "" {
		address = d.Identity.NodeID
	}
	file, err := os.Open(f.File)
	if err != nil {
		return applied, exit.Usage{Err: err}
	}
	c := &conversion{dir: d, lookup: f.Lookup, progress: display.NewProgressLines(orDiscard(f.Terminal))}
	show, finish := c.progress.Show, func() {}
	if r.WrittenBy != snapshot.LegacyRelease {
		bar := display.NewProgressBar(f.Terminal)
		show, finish = bar.Show, bar.Clear
	}
	read, hashOfFile := hashing(file, r.Encrypted)
	stream, _, err := f.keys().Open(read)
	if err != nil {
		return applied, errors.Join(containerError(err), file.Close())
	}
	summary, applied, err := snapshot.Restore(ctx, stream, snapshot.Restoration{
		DataDir: d.Path, Ignore: []string{datadir.LockFile, datadir.MakingFile, datadir.VolumeDir, datadir.RestoredArchiveDir}, Schema: schema, Stamp: d.Identity.Stamp(), Sums: Sums, Newest: fsm.NewestVersion,
		ClusterID: d.Identity.ClusterID, SameCluster: f.SameCluster, Epoch: f.Epoch,
		NodeID: d.Identity.NodeID, Address: address, Check: f.checkRestored(ctx, r, show), Legacy: c.migration(ctx), TakesDamaged: f.Rehearsal,
		Progress: func(step string, done, total int64) { show(step, uint64(done), uint64(max(0, total))) },
	})
	finish()
	if err == nil {
		_, err = io.Copy(io.Discard, read) // what encryption has behind the end
	}
	if err == nil {
		err = c.keepSalt(f.Salt)
	}
	r.SHA256, r.Bytes, r.Verified = hex.EncodeToString(summary.SHA256[:]), summary.Bytes, err == nil && r.Damage == ""
	r.FileSHA256, r.Keyed = hashOfFile(summary), r.Verified && f.Salt != ""
	r.WithoutArchives = len(r.Archives) > 0 && f.ArchiveDir == ""
	return applied, errors.Join(containerError(err), file.Close())
}

// checkRestored verifies the restored state, and notes in the report a data key that it needs.
func (f *RestoreFlags) checkRestored(ctx context.Context, r *BackupReport, progress func(string, uint64, uint64)) func(*store.DB) error {
	var checked VerifyReport
	verify := CheckState(ctx, Verification{Salt: f.Salt, Archive: Archive{Dir: f.ArchiveDir, Optional: true}, Progress: progress}, &checked)
	return func(db *store.DB) error {
		err := verify(db)
		r.takeCoverage(&checked)
		if err != nil || f.DataKeys == nil {
			return err
		}
		v := db.Latest()
		defer v.Close()
		r.MissingDataKey = keystore.MissingDataKey(v, f.DataKeys)
		return nil
	}
}

// begin completes a directory whose state.db was restored: an empty log, and a
// name. Without the name the directory is nobody's, so it comes last.
func begin(d *datadir.DataDir, applied store.Applied, note datadir.EpochNote) error {
	err := cluster.Create(cluster.Config{
		NodeID: d.Identity.NodeID, ClusterID: d.Identity.ClusterID, Dir: d.Path,
		State: cluster.State{Index: applied.Index, Term: applied.Term, Installed: applied.Installed},
	})
	if err != nil {
		return err
	}
	d.Identity.Started = true
	note.Number = applied.Epoch
	d.Identity.Epoch = &note
	return d.Finish()
}

// containerError gives what is wrong with a container the class that decides the
// exit code: a missing key is a mistake of the caller, damage is refused, and
// what the system says is neither.
func containerError(err error) error {
	var system *fs.PathError
	missing, needsDataKey := errors.AsType[*envelope.MissingKeyError](err)
	switch {
	case err == nil, errors.As(err, &system), errors.Is(err, store.ErrNoArchive), errors.As(err, new(exit.Usage)), errors.Is(err, snapshot.ErrNoSpace), errors.Is(err, context.Canceled):
		return err
	case errors.Is(err, envelope.ErrFIPSOnly):
		return err
	case errors.Is(err, envelope.ErrEncrypted):
		return exit.Usage{Err: fmt.Errorf("%w: give --key-file", err)}
	case needsDataKey && len(missing.Given) == 0:
		return exit.Usage{Err: err}
	case envelope.LacksKey(err):
		return &exit.RefusedError{Reason: err.Error(), Cause: err}
	}
	if errors.Is(err, snapshot.ErrNewer) {
		return &exit.RefusedError{Reason: err.Error(), Cause: snapshot.ErrNewer}
	}
	var found *invalidState
	if errors.As(err, &found) {
		return &exit.RefusedError{Reason: err.Error(), Cause: found}
	}
	return exit.Refused("%v", err)
}
