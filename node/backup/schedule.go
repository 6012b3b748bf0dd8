package backup

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"coffer/fsm"
	"coffer/node/datadir"
	"coffer/node/envelope"
	"coffer/node/offline"
	"coffer/snapshot"
	"coffer/store/osfile"
)

const (
	backupLayout  = "20060102T150405Z.coffer" // ends the name of a scheduled backup
	backupRetry   = time.Hour                 // after a failure, at most
	backupScratch = datadir.BackupCheckDir    // in the data directory, since it is not encrypted
)

// backupSchedule carries out the plan of one node. Its only memory is the names of its
// files, and a file gets its name once it is verified.
type backupSchedule struct {
	maker  *Maker
	plan   Plan
	prefix string // of its files: nodes may share a directory
	period time.Time
	next   time.Time // before which nothing is left to do in that period
	// awaitsDir says that the directory was unusable at the last failure. The next try comes as soon as it is mended.
	awaitsDir bool
	// sealName is that of the last run. A new data key, or the finalizing that brings encryption, makes a backup due.
	sealName string
	rotation string // the last one that had finished before a run
}

func (m *Maker) newSchedule() *backupSchedule {
	return &backupSchedule{maker: m, plan: m.Plan, prefix: prefixOf(m.Dir.Identity)}
}

func prefixOf(id datadir.Identity) string { return id.ClusterID + "-" + id.NodeID + "-" }

// Newest returns the paths of a node's two newest scheduled backups, the newest first.
func (p Plan) Newest(id datadir.Identity, now time.Time) (paths []string) {
	s := &backupSchedule{plan: p, prefix: prefixOf(id)}
	made, _ := s.list(now) // A directory that cannot be read has none.
	for _, at := range slices.Backward(lastTimes(made, 2)) {
		paths = append(paths, s.path(at))
	}
	return paths
}

// RunSchedule runs until the context ends, which cuts a backup short. Without a directory it returns at once.
func (m *Maker) RunSchedule(ctx context.Context) {
	if m.Plan.Dir == "" {
		return
	}
	m.Observe.Planned(m.Clock(), false)
	var keeping sync.WaitGroup
	defer keeping.Wait()
	keeper := &archiveKeeper{maker: m}
	keeping.Go(func() { m.everySecond(ctx, keeper.step) })
	m.everySecond(ctx, m.newSchedule().step)
}

func (m *Maker) everySecond(ctx context.Context, step func(context.Context, time.Time)) {
	ticker := time.NewTicker(time.Second)
	defer ticker.Stop()
	for {
		step(ctx, m.Clock())
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
	}
}

// step does what is due, and tells the operator of a failure.
func (s *backupSchedule) step(ctx context.Context, now time.Time) {
	period := now.Truncate(s.plan.Every)
	isMended := s.awaitsDir && s.maker.CheckDir(s.plan.Dir) == nil
	seal, _ := s.maker.scheduledSeal() // The error is returned again below.
	rotation := s.maker.lastRotation()
	isDone := period.Equal(s.period) && now.Before(s.next) && !isMended && seal.Name() == s.sealName && rotation == s.rotation
	if isDone || !s.current(ctx) {
		return
	}
	seal, err := s.maker.scheduledSeal() // The node has caught up meanwhile.
	if err == nil {
		err = s.run(ctx, now, seal)
	}
	if ctx.Err() != nil || errors.Is(err, snapshot.ErrBusy) {
		return
	}
	s.rotation = rotation
	s.period, s.next, s.sealName = period, period.Add(s.plan.Every), seal.Name()
	if err != nil {
		s.next = now.Add(min(backupRetry, s.next.Sub(now)))
		s.maker.Alert("a scheduled backup has failed on node "+s.maker.Dir.Identity.NodeID, "err", err)
	}
	s.noteOutcome(now, err)
	s.maker.Observe.Planned(s.next, err != nil)
}

// current tells that the node has the cluster's state. Copies of a stale one would
// push good backups out and silence the alert about their age. A restored state counts once its epoch
// is recorded: before that it may be of a version whose backups are not encrypted.
func (s *backupSchedule) current(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, catchUpTimeout)
	defer cancel()
	if s.maker.IsBroken() || s.maker.CatchUp(ctx) != nil || !s.maker.IsEpochRecorded() {
		return false
	}
	v := s.maker.DB.Latest()
	defer v.Close()
	_, founded := fsm.ClusterOf(v)
	return founded
}

// run makes the backup of this period unless it is there, and one after a rotation of the data key. Only then it deletes any.
func (s *backupSchedule) run(ctx context.Context, now time.Time, seal envelope.Seal) error {
	now = now.UTC().Truncate(time.Second)
	made, err := s.list(now)
	if err != nil {
		return err
	}
	s.maker.Observe.Kept(made)
	rotation := s.maker.lastRotation()
	if len(made) == 0 || s.isOutdated(made[len(made)-1], now, seal) || !s.covers(rotation, made) {
		if err := s.create(ctx, s.path(now), seal); err != nil {
			return err
		}
		if err := s.noteRotation(rotation, now); err != nil {
			return err
		}
		made = slices.CompactFunc(append(made, now), time.Time.Equal) // It replaces a backup of the same second.
	}
	for _, at := range s.plan.Expired(made) {
		if err := os.Remove(s.path(at)); err != nil {
			return fmt.Errorf("delete an expired backup: %w", err)
		}
		s.maker.Logger.Info("expired backup deleted", "file", s.path(at))
	}
	made, err = s.list(now)
	s.maker.Observe.Kept(made)
	return err
}

// isOutdated reports whether a backup is of an earlier period, or lacks the data key under which backups are encrypted now.
func (s *backupSchedule) isOutdated(made, now time.Time, seal envelope.Seal) bool {
	label, _ := envelope.ReadLabel(s.path(made)) // A file that cannot be read has no key.
	return made.Before(now.Truncate(s.plan.Every)) || seal.DataKey != "" && label.DataKey != seal.DataKey
}

func (s *backupSchedule) path(at time.Time) string {
	return filepath.Join(s.plan.Dir, s.prefix+at.Format(backupLayout))
}

// list gives the times of this node's backups, oldest first. What a wrong clock has
// dated ahead does not count.
func (s *backupSchedule) list(now time.Time) (made []time.Time, err error) {
	files, err := os.ReadDir(s.plan.Dir)
	for _, file := range files {
		rest, own := strings.CutPrefix(file.Name(), s.prefix)
		if at, err := time.Parse(backupLayout, rest); own && err == nil && !at.After(now) {
			made = append(made, at)
		}
	}
	return made, err
}

// create writes a backup aside and publishes it. What a crash leaves, the next one removes.
func (s *backupSchedule) create(ctx context.Context, path string, seal envelope.Seal) (err error) {
	aside := filepath.Join(s.plan.Dir, s.prefix+"unverified")
	clean := func() error { return errors.Join(os.RemoveAll(aside), os.RemoveAll(s.maker.Dir.File(backupScratch))) }
	defer func() { err = errors.Join(err, clean()) }()
	recipients, secrets, err := s.plan.keys()
	if err := errors.Join(err, clean(), s.maker.CheckRoom(s.plan.Dir), s.maker.CheckRoom(s.maker.Dir.Path)); err != nil {
		return err
	}
	file, err := os.OpenFile(aside, os.O_CREATE|os.O_WRONLY|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	seal.Recipients = recipients
	_, err = s.maker.copyState(ctx, file, seal)
	if !errors.Is(err, snapshot.ErrBusy) {
		s.maker.Observe.Copied()
	}
	if err := errors.Join(err, file.Sync(), file.Close()); err != nil {
		return err
	}
	return s.publish(ctx, aside, path, secrets)
}

// CheckRoom keeps a backup and its verification from filling a disk until writes stop.
func (m *Maker) CheckRoom(dir string) error {
	state, err := m.DB.FileStats()
	free, unknown := osfile.Free(dir)
	if err := errors.Join(err, unknown); err != nil {
		return err
	}
	if needed := 2*(state.Bytes+m.DB.Unflushed()) + 4*m.DiskReserve; free < needed {
		return fmt.Errorf("%w: %s has %d bytes free, but a backup needs %d", snapshot.ErrNoSpace, dir, free, needed)
	}
	return nil
}

// publish gives a file its name if it passes all of `coffer backup verify`.
func (s *backupSchedule) publish(ctx context.Context, aside, path string, secrets []string) error {
	m, scratch := s.maker, s.maker.Dir.File(backupScratch)
	if err := os.MkdirAll(scratch, 0o700); err != nil {
		return err
	}
	report, err := offline.VerifyBackupIn(ctx, scratch, aside, envelope.Keys{Secrets: secrets, Data: m.DataKeys}, offline.InBackground(m.Salt), nil)
	if err != nil {
		return fmt.Errorf("verify the backup: %w", err)
	}
	if err := errors.Join(os.Rename(aside, path), osfile.SyncDir(s.plan.Dir)); err != nil {
		return err
	}
	m.Logger.Info("backup made and verified", "file", path, "index", report.Index, "bytes", report.Bytes, "sha256", report.SHA256, "archives_not_read", len(report.Archives))
	m.Observe.Made(m.Clock(), report.Bytes)
	return nil
}
