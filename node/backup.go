package node

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"

	"coffer/fsm"
	"coffer/http/admin"
	"coffer/snapshot"
)

// Backup writes a container of the state while the node goes on, and returns the
// SHA-256 of what it has written. It holds every write that was answered before, also
// on a follower; only while nobody leads it holds what this node has.
func (n *Node) Backup(ctx context.Context, to io.Writer, recipients []string) (string, error) {
	if err := n.catchUp(ctx, fsm.Linearizable); err != nil {
		n.logger.Warn("the backup may lack the latest writes", "err", err)
	}
	hash := sha256.New()
	summary, err := n.snaps.Backup(ctx, io.MultiWriter(to, hash), recipients, n.jobs.backingUp)
	if !errors.Is(err, snapshot.ErrBusy) {
		n.jobs.backedUp(n.Now(), summary.Bytes, err)
	}
	if err != nil {
		return "", backupError(err)
	}
	n.logger.Info("backup made", "index", summary.Header.Index, "bytes", summary.Bytes, "sha256", hex.EncodeToString(summary.SHA256[:]))
	n.metrics.backups.SetToCurrentTime()
	return hex.EncodeToString(hash.Sum(nil)), nil
}

// backupError says in the words of the admin API why no backup is made.
func backupError(err error) error {
	for cause, answer := range map[error]*fsm.Rejection{
		snapshot.ErrBusy: admin.ErrBackupBusy, snapshot.ErrNoSpace: admin.ErrBackupRoom, snapshot.ErrRecipient: admin.ErrRecipient,
	} {
		if errors.Is(err, cause) {
			return answer.With(fsm.Text("reason", err.Error()))
		}
	}
	return err
}
