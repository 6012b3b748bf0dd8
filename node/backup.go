package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"coffer/fsm"
	"coffer/http/admin"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/node/backup"
	"coffer/node/envelope"
	"coffer/node/repair"
	"coffer/snapshot"
	"coffer/store"
)

// BackupPlan says when a node makes backups by itself, and which it keeps.
type BackupPlan = backup.Plan

// Backup writes a container of the state while the node goes on. It holds every write that was answered before, also
// on a follower; only while nobody leads it holds what this node has.
func (n *Node) Backup(ctx context.Context, to io.Writer, order admin.BackupOrder) (admin.BackupMade, error) {
	if n.dir.Identity.IsSalvaged() {
		const reason = "this test restore was made from a damaged copy (from coffer backup salvage), and a backup of it would look intact; keep the salvaged copy instead"
		return admin.BackupMade{}, admin.ErrSalvaged.With(fsm.Text("reason", reason))
	}
	made, err := n.backups.Write(ctx, to, order)
	return made, backupError(err)
}

// backupError says in the words of the admin API why no backup is made.
func backupError(err error) error {
	if errors.Is(err, repair.ErrDisputed) {
		return fmt.Errorf("%w: %w", api.ErrNotApplied, err)
	}
	for cause, answer := range map[error]*fsm.Rejection{
		snapshot.ErrBusy: admin.ErrBackupBusy, snapshot.ErrNoSpace: admin.ErrBackupRoom, envelope.ErrRecipient: admin.ErrRecipient,
	} {
		if errors.Is(err, cause) {
			return answer.With(fsm.Text("reason", err.Error()))
		}
	}
	return err
}

// observeBackups shows backups in the console and the metrics.
func observeBackups(j *jobs, m *metrics) backup.Observe {
	return backup.Observe{
		Progress: j.backingUp,
		Copied:   func() { j.change(func(all *console.Jobs) { all.Backup = console.Job{} }) },
		Made: func(at time.Time, bytes int64) {
			m.backups.SetToCurrentTime()
			j.change(func(all *console.Jobs) { all.BackupAt, all.BackupBytes = store.TimeOf(at), bytes })
		},
		Kept: func(made []time.Time) {
			m.backupsKept.Set(float64(len(made)))
			j.change(func(all *console.Jobs) {
				if all.Schedule.Kept = len(made); len(made) == 0 {
					return
				}
				newest := made[len(made)-1]
				if all.Schedule.Newest = store.TimeOf(newest); all.BackupAt == 0 { // none since the start
					m.backups.Set(float64(newest.Unix()))
				}
			})
		},
		Planned: func(next time.Time, failed bool) {
			m.backupFailing.Set(oneIf(failed))
			j.change(func(all *console.Jobs) { all.Schedule.Next, all.Schedule.Failed = store.TimeOf(next), failed })
		},
	}
}
