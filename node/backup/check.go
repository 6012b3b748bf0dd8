package backup

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"time"

	"coffer/node/datadir"
)

// outcome is how the last run of the schedule has ended.
type outcome struct {
	failure error
	path    string // of the newest backup
	bytes   int64
}

// Check says why the scheduled backups cannot be relied on now. It is nil without a schedule.
func (m *Maker) Check() error {
	if m.Plan.Dir == "" {
		return nil
	}
	last := m.last.Load()
	err := m.CheckDir(m.Plan.Dir)
	switch {
	case err != nil:
		return err
	case last == nil:
		return errors.New("the first backup since the node started has not been verified yet")
	case last.failure != nil:
		return fmt.Errorf("the last backup failed: %w", last.failure)
	}
	info, err := os.Stat(last.path)
	if err != nil || info.Size() != last.bytes {
		return fmt.Errorf("the newest backup, %s, is gone or was changed. Put the original file back, or remove any changed file and restart the node", last.path)
	}
	return m.CheckArchive()
}

// CheckDir says why no backup could be written to a directory now.
func (m *Maker) CheckDir(dir string) error {
	return cmp.Or(datadir.TryWriting(dir), m.CheckRoom(dir), m.CheckRoom(m.Dir.Path))
}

// noteOutcome keeps for Check how a run has ended.
func (s *backupSchedule) noteOutcome(now time.Time, failure error) {
	last := &outcome{failure: failure, path: cmp.Or(s.plan.Newest(s.maker.Dir.Identity, now)...)}
	info, err := os.Stat(last.path)
	if err == nil {
		last.bytes = info.Size()
	}
	s.maker.last.Store(last)
	s.awaitsDir = failure != nil && s.maker.CheckDir(s.plan.Dir) != nil
}
