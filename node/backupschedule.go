package node

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"coffer/fsm"
	"coffer/http/console"
	"coffer/node/datadir"
	"coffer/node/offline"
	"coffer/snapshot"
	"coffer/store"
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
	node   *Node
	plan   BackupPlan
	prefix string // of its files: nodes may share a directory
	period time.Time
	next   time.Time // before which nothing is left to do in that period
}

func (n *Node) newBackupSchedule(plan BackupPlan) *backupSchedule {
	return &backupSchedule{node: n, plan: plan, prefix: n.dir.Identity.ClusterID + "-" + n.dir.Identity.NodeID + "-"}
}

// backUpOnSchedule runs until the node stops, which cuts a backup short.
func (n *Node) backUpOnSchedule() {
	if n.config.Backups.Dir == "" || n.gate.Check() != nil {
		return
	}
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	s := n.newBackupSchedule(n.config.Backups)
	s.show(n.config.Clock(), false)
	n.background.Go(func() { n.every(time.Second, func() { s.step(ctx, n.config.Clock()) }) })
	<-n.stopping
}

// step does what is due, and tells the operator of a failure.
func (s *backupSchedule) step(ctx context.Context, now time.Time) {
	period := now.Truncate(s.plan.Every)
	if period.Equal(s.period) && now.Before(s.next) || !s.current(ctx) {
		return
	}
	err := s.run(ctx, now)
	if !s.node.running() || errors.Is(err, snapshot.ErrBusy) {
		return
	}
	s.period, s.next = period, period.Add(s.plan.Every)
	if err != nil {
		s.next = now.Add(min(backupRetry, s.next.Sub(now)))
		s.node.alert("a scheduled backup has failed on "+s.node.dir.Identity.NodeID, "err", err)
	}
	s.show(s.next, err != nil)
}

// current tells that the node has the cluster's state. Copies of a stale one would
// push good backups out and silence the alert about their age.
func (s *backupSchedule) current(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, readPatience)
	defer cancel()
	if s.node.broken.Load() != nil || s.node.catchUp(ctx, fsm.Linearizable) != nil {
		return false
	}
	v := s.node.db.Latest()
	defer v.Close()
	_, founded := fsm.ClusterOf(v)
	return founded
}

// run makes the backup of this period unless it is there. Only then it deletes any.
func (s *backupSchedule) run(ctx context.Context, now time.Time) error {
	now = now.UTC().Truncate(time.Second)
	made, err := s.list(now)
	if err != nil {
		return err
	}
	s.count(made)
	if len(made) == 0 || made[len(made)-1].Before(now.Truncate(s.plan.Every)) {
		if err := s.create(ctx, s.path(now)); err != nil {
			return err
		}
		made = append(made, now)
	}
	for _, at := range s.plan.expired(made) {
		if err := os.Remove(s.path(at)); err != nil {
			return fmt.Errorf("delete an expired backup: %w", err)
		}
		s.node.logger.Info("expired backup deleted", "file", s.path(at))
	}
	made, err = s.list(now)
	s.count(made)
	return err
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
func (s *backupSchedule) create(ctx context.Context, path string) (err error) {
	aside := filepath.Join(s.plan.Dir, s.prefix+"unverified")
	clean := func() error { return errors.Join(os.RemoveAll(aside), os.RemoveAll(s.node.dir.File(backupScratch))) }
	defer func() { err = errors.Join(err, clean()) }()
	recipients, secrets, err := s.plan.keys()
	if err := errors.Join(err, clean(), s.checkRoom(s.plan.Dir), s.checkRoom(s.node.config.DataDir)); err != nil {
		return err
	}
	file, err := os.OpenFile(aside, os.O_CREATE|os.O_WRONLY|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = s.node.snaps.Backup(ctx, file, recipients, s.node.jobs.backingUp)
	if !errors.Is(err, snapshot.ErrBusy) {
		s.node.jobs.change(func(all *console.Jobs) { all.Backup = console.Job{} })
	}
	if err := errors.Join(err, file.Sync(), file.Close()); err != nil {
		return err
	}
	return s.publish(ctx, aside, path, secrets)
}

// checkRoom keeps a backup and its verification from filling a disk until writes stop.
func (s *backupSchedule) checkRoom(dir string) error {
	state, err := s.node.db.FileStats()
	free, unknown := osfile.Free(dir)
	if err := errors.Join(err, unknown); err != nil {
		return err
	}
	if needed := 2*(state.Bytes+s.node.db.Unflushed()) + 4*s.node.config.DiskReserve; free < needed {
		return fmt.Errorf("%w: %s has %d bytes left of %d needed", snapshot.ErrNoSpace, dir, free, needed)
	}
	return nil
}

// publish gives a file its name if it passes all of `coffer backup verify`.
func (s *backupSchedule) publish(ctx context.Context, aside, path string, secrets []string) error {
	n, scratch := s.node, s.node.dir.File(backupScratch)
	if err := os.MkdirAll(scratch, 0o700); err != nil {
		return err
	}
	report, err := offline.VerifyBackupIn(ctx, scratch, aside, secrets, n.config.Secrets.Salt, offline.Archive{Optional: true}, nil)
	if err != nil {
		return fmt.Errorf("verify the backup: %w", err)
	}
	if err := errors.Join(os.Rename(aside, path), osfile.SyncDir(s.plan.Dir)); err != nil {
		return err
	}
	n.logger.Info("backup made and verified", "file", path, "index", report.Index, "bytes", report.Bytes, "sha256", report.SHA256, "archives_not_read", len(report.Archives))
	n.metrics.backups.SetToCurrentTime()
	n.jobs.backedUp(n.Now(), report.Bytes, nil)
	return nil
}

func (s *backupSchedule) count(made []time.Time) {
	s.node.metrics.backupsKept.Set(float64(len(made)))
	s.node.jobs.change(func(all *console.Jobs) {
		if all.Schedule.Kept = len(made); len(made) == 0 {
			return
		}
		newest := made[len(made)-1]
		if all.Schedule.Newest = store.TimeOf(newest); all.BackupAt == 0 { // none since the start
			s.node.metrics.backups.Set(float64(newest.Unix()))
		}
	})
}

func (s *backupSchedule) show(next time.Time, failed bool) {
	failing := 0.0
	if failed {
		failing = 1
	}
	s.node.metrics.backupFailing.Set(failing)
	s.node.jobs.change(func(all *console.Jobs) { all.Schedule.Next, all.Schedule.Failed = store.TimeOf(next), failed })
}
