package offline

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/fsm/audit/archive"
	"coffer/http/secret"
	"coffer/node/datadir"
	"coffer/node/display"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/node/offsite"
	"coffer/node/offsite/place"
	"coffer/node/offsite/replay"
	"coffer/snapshot"
	"coffer/store"
)

// OffsiteFlags are what all commands need that replay from an offsite store.
type OffsiteFlags struct {
	Address    offsite.Address
	Keys       *secret.DataKeys
	Salt       keystore.Secret
	ArchiveDir string    // into which the archive is fetched; empty for none
	Messages   io.Writer // progress and warnings, for people
}

// CheckWithoutArchive returns the checks of a backup that need no archive file.
func CheckWithoutArchive(ctx context.Context, salt keystore.Secret) func(*store.DB) error {
	return checkState(ctx, salt, Archive{Optional: true})
}

// replayOptions describe a replay in a directory, which tells of its progress once a second.
func (f *OffsiteFlags) replayOptions(ctx context.Context, s *offsite.Store, dir string) replay.Options {
	lines := display.NewProgressLines(f.Messages)
	check := CheckWithoutArchive(ctx, f.Salt)
	return replay.Options{
		Store:    s,
		Path:     filepath.Join(dir, datadir.ReplayFile),
		Scratch:  filepath.Join(dir, datadir.SnapshotDir),
		Salt:     f.Salt,
		Sums:     Sums,
		Progress: lines.Show,
		Warn:     func(err error) { lines.Say("warning: %v", err) },
		Check: func(db *store.DB) error {
			lines.Show("verify the base", 0, 0)
			return check(db)
		},
	}
}

// openStore refuses a command without the salt before it calls anybody.
func (f *OffsiteFlags) openStore(ctx context.Context) (*offsite.Store, error) {
	if f.Salt == "" {
		return nil, exit.Usage{Err: errors.New("a replay needs the salt: set VEILNETX_SALT, or give --salt-file")}
	}
	return offsite.Open(ctx, f.Address, f.Keys)
}

// recordedFiles returns the archive files of a state, and those of them whose rows it no longer has.
func recordedFiles(db *store.DB) (all, needed []store.ArchiveFile) {
	v := db.Latest()
	defer v.Close()
	for _, h := range archive.Histories() {
		for f := range h.Journal.ArchiveFiles(v, 0) {
			all = append(all, f)
			if f.First < h.Journal.First(v) {
				needed = append(needed, f)
			}
		}
	}
	return all, needed
}

// fetchArchive fetches the archive files of a replayed state. One whose rows the state still has may be missing.
func fetchArchive(ctx context.Context, o replay.Options, db *store.DB, dir string) error {
	all, needed := recordedFiles(db)
	if dir == "" || len(all) == 0 {
		return nil
	}
	err := datadir.MakeDir(dir)
	if err != nil {
		return fmt.Errorf("--archive-dir: %w", err)
	}
	for i, f := range all {
		o.Progress("archive files", uint64(i), uint64(len(all)))
		err := o.Store.FetchArchive(ctx, f, dir)
		if err != nil && (!errors.Is(err, place.ErrMissing) || slices.Contains(needed, f)) {
			return err
		}
	}
	return nil
}

// OffsiteReport is the report on a state that was replayed from an offsite store.
type OffsiteReport struct {
	BackupReport
	At     offsite.Position `json:"at"`     // the last entry that was replayed
	AtTime time.Time        `json:"atTime"` // the leader's clock at that entry
	// Complete says that the old site's own leader ended its log, and that all of it was replayed.
	Complete bool `json:"complete"`
}

// reportOn describes the state of a replay as the report of a backup file does.
func reportOn(r *replay.Replay, s *offsite.Store) (OffsiteReport, error) {
	v := r.DB().Latest()
	h, err := snapshot.Describe(v)
	founded, _ := fsm.ClusterOf(v)
	h.ClusterID = founded.ID
	v.Close()
	if err != nil {
		return OffsiteReport{}, err
	}
	report := OffsiteReport{BackupReport: reportOf(s.Location, h, true), At: r.At(), AtTime: r.Time()}
	report.Verified = true
	report.Keyed = true
	all, _ := recordedFiles(r.DB())
	report.Archives = listedFiles(all)
	return report, nil
}

// VerifyOffsite restores the newest base aside, replays to the end, and runs the checks of a backup
// on the result, with the store's archive. It changes nothing in the store, and leaves no file.
func VerifyOffsite(ctx context.Context, f OffsiteFlags) (report OffsiteReport, err error) {
	s, err := f.openStore(ctx)
	if err != nil {
		return report, err
	}
	goal, err := s.Resolve(ctx, offsite.Point{})
	if err != nil {
		return report, err
	}
	scratch, err := os.MkdirTemp("", "coffer-verify-")
	if err != nil {
		return report, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(scratch)) }()
	o := f.replayOptions(ctx, s, scratch)
	o.Strict = true
	o.Check = nil // The checks of the replayed state cover the base.
	r, err := replay.Open(o)
	if err != nil {
		return report, err
	}
	defer func() { err = errors.Join(err, r.Close()) }()
	err = r.Reach(ctx, goal)
	if err != nil {
		return report, err
	}
	archiveDir := filepath.Join(scratch, "archive")
	err = fetchArchive(ctx, o, r.DB(), archiveDir)
	if err != nil {
		return report, err
	}
	o.Progress("verify the state", 0, 0)
	err = checkState(ctx, f.Salt, Archive{Dir: archiveDir})(r.DB())
	if err != nil {
		return report, containerError(err)
	}
	return reportOn(r, s)
}

// IsInvalidState reports whether an error is what a check has found in a state. VerifyCode then tells which check.
func IsInvalidState(err error) bool {
	_, found := errors.AsType[*invalidState](err)
	return found
}
