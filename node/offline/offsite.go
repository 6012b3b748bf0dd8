package offline

import (
	"context"
	"errors"
	"io"
	"path/filepath"
	"time"

	"coffer/fsm"
	"coffer/http/api/secret"
	"coffer/ledgerchain/rules"
	"coffer/node/keystore"
	"coffer/node/offsite"
	"coffer/node/offsite/replay"
	"coffer/snapshot"
	"coffer/snapshot/audit"
	"coffer/store"
)

// OffsiteFlags are what all commands need that replay from an offsite store.
type OffsiteFlags struct {
	Address    offsite.Address
	Keys       *secret.DataKeys
	Salt       keystore.Secret
	ArchiveDir string        // into which the archive is fetched; empty for none
	Policy     *audit.Policy // for VerifyOffsite; may be nil
	WorkDir    string        // in which VerifyOffsite builds the state; the temporary directory when empty
	Messages   io.Writer     // progress and warnings, for people
	// RetryTimeout is how long a command waits for a store that fails in the middle of its work. With 0 it does not wait.
	RetryTimeout time.Duration
}

// CheckWithoutArchive returns the checks of a backup that need no archive file.
func CheckWithoutArchive(ctx context.Context, salt keystore.Secret) func(*store.DB) error {
	return CheckState(ctx, Verification{Salt: salt, Archive: Archive{Optional: true}}, new(VerifyReport))
}

// InBackground is the verification of a running node's own copies. It needs no archive, and leaves the other cores to the payments.
func InBackground(salt keystore.Secret) Verification {
	return Verification{Salt: salt, Archive: Archive{Optional: true}, Cores: 1}
}

// CheckInBackground returns the checks of a backup as InBackground describes them.
func CheckInBackground(ctx context.Context, salt keystore.Secret) func(*store.DB) error {
	return CheckState(ctx, InBackground(salt), new(VerifyReport))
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
	report.NotCovered = []rules.Gap{
		rules.Gapf("the replayed state, because only its starting point was verified; coffer verify --data-dir checks it, and names what else is not covered"),
	}
	all, _ := recordedFiles(r.DB())
	report.Archives = listedFiles(all)
	return report, nil
}

// VerifyOffsite restores the newest base aside, replays to the end, and runs the checks of a backup
// on the result, with the store's archive. It changes nothing in the store, and leaves no file.
func VerifyOffsite(ctx context.Context, f OffsiteFlags) (report OffsiteReport, err error) {
	from, err := connect(ctx, f, commandNoteInterval)
	if err != nil {
		return report, err
	}
	goal, err := from.resolve(ctx, offsite.Point{})
	if err != nil {
		return report, err
	}
	err = inScratch(f.WorkDir, func(scratch string) (err error) {
		report, err = verifyOffsiteIn(ctx, scratch, f, from, goal)
		return err
	})
	return report, err
}

func verifyOffsiteIn(ctx context.Context, scratch string, f OffsiteFlags, from *source, goal offsite.Goal) (report OffsiteReport, err error) {
	o := from.replayOptions(ctx, scratch)
	o.Strict = true
	o.Check = nil // The checks of the replayed state cover the base.
	r, err := replay.Open(o)
	if err != nil {
		return report, err
	}
	defer func() { err = errors.Join(err, r.Close()) }()
	err = from.reach(ctx, r, goal)
	if err == nil {
		err = from.checkDataKeys(r)
	}
	if err != nil {
		return report, err
	}
	archiveDir := filepath.Join(scratch, "archive")
	err = from.fetchArchive(ctx, r.DB(), archiveDir, scratch)
	if err != nil {
		return report, err
	}
	o.Progress("verify the state", 0, 0)
	var checked VerifyReport
	err = CheckState(ctx, Verification{Salt: f.Salt, Archive: Archive{Dir: archiveDir}, Policy: f.Policy}, &checked)(r.DB())
	if err != nil {
		return report, containerError(err)
	}
	report, err = reportOn(r, from.store)
	report.takeCoverage(&checked)
	return report, err
}

// IsInvalidState reports whether an error is what a check has found in a state. VerifyCode then tells which check.
func IsInvalidState(err error) bool {
	_, found := errors.AsType[*invalidState](err)
	return found
}
