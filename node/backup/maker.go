// Package backup makes the backups of a running node: one on request, and others on a schedule. Beside the scheduled ones
// it keeps a copy of each archive file, so that their directory and the keys restore everything.
package backup

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"log/slog"
	"sync/atomic"
	"time"

	"coffer/http/admin"
	"coffer/http/api/secret"
	"coffer/node/datadir"
	"coffer/node/envelope"
	"coffer/node/keystore"
	"coffer/node/offline"
	"coffer/snapshot"
	"coffer/store"
)

// catchUpTimeout is how long a scheduled backup waits for the newest state before it tries again later.
const catchUpTimeout = 5 * time.Second

// A backup on request waits for the copying of a scheduled one, whose moment the operator does not choose.
const (
	scheduleTimeout = 10 * time.Second
	retryInterval   = 50 * time.Millisecond
)

// Source writes a container of a node's state. It returns snapshot.ErrBusy while it writes another.
type Source interface {
	Backup(ctx context.Context, to io.Writer, progress snapshot.Progress) (snapshot.Summary, error)
}

// Observe is told of the progress of backups, for the console and the metrics. No function may be nil.
type Observe struct {
	Progress snapshot.Progress
	// Copied says that the copying of a backup has ended, whether or not it has succeeded.
	Copied func()
	// Made says that a backup is complete.
	Made func(at time.Time, bytes int64)
	// Kept gives the times of the scheduled backups that exist, oldest first.
	Kept func(made []time.Time)
	// Planned says when the next scheduled backup is due, and whether the last attempt has failed.
	Planned func(next time.Time, failed bool)
}

// Maker makes the backups of one node. Any goroutine may use it, but only one may run the schedule.
type Maker struct {
	Plan        Plan
	Dir         *datadir.DataDir
	DiskReserve int64
	Salt        keystore.Secret // with which a scheduled backup is verified
	DataKeys    *secret.DataKeys
	// IsProduction says that the node was started for production.
	IsProduction bool
	DB           *store.DB
	Source       Source
	Archive      *store.ArchiveDisk
	Pace         snapshot.Pace // of the copies of archive files
	// CatchUp waits until the node has every write that the cluster has acknowledged.
	CatchUp func(context.Context) error
	// IsBroken reports whether the node has found its own state to be wrong.
	IsBroken func() bool
	// IsEpochRecorded is false after a restore or a recovery, until the state is upgraded and has its precautions.
	IsEpochRecorded func() bool
	// Fatal ends the node when its state is damaged.
	Fatal   func(error)
	Observe Observe
	Alert   func(text string, about ...any)
	Logger  *slog.Logger
	Clock   func() time.Time

	last     atomic.Pointer[outcome] // nil until the schedule has run
	requests atomic.Int32            // calls of Write that have not returned
	copies   copyWork
}

// Write writes a container of the state while the node goes on. The container holds every write that was acknowledged
// before, also on a follower. While nobody leads, it holds what this node has.
func (m *Maker) Write(ctx context.Context, to io.Writer, order admin.BackupOrder) (admin.BackupMade, error) {
	if err := m.CatchUp(ctx); err != nil {
		m.Logger.Warn("the backup may lack the latest writes", "err", err)
	}
	seal, err := m.sealOf(order)
	made := admin.BackupMade{Recipients: len(seal.Recipients), IsUnderDataKey: seal.DataKey != ""}
	if err != nil {
		return made, err
	}
	hash := sha256.New()
	summary, err := m.copyAfterSchedule(ctx, io.MultiWriter(to, hash), seal)
	if !errors.Is(err, snapshot.ErrBusy) {
		m.Observe.Copied()
	}
	if err != nil {
		return made, err
	}
	m.Observe.Made(m.Clock(), summary.Bytes)
	made.SHA256 = hex.EncodeToString(hash.Sum(nil))
	m.Logger.Info("backup made", "index", summary.Header.Index, "bytes", summary.Bytes, "sha256", made.SHA256, "key", seal.Name())
	return made, nil
}

// read gives look the newest state of this node.
func (m *Maker) read(look func(*store.View) error) (err error) {
	defer store.OnDamage(func(damage error) {
		err = damage
		m.Fatal(damage)
	})
	v := m.DB.Latest()
	defer v.Close()
	return look(v)
}

func (m *Maker) sealOf(order admin.BackupOrder) (seal envelope.Seal, err error) {
	policy := offline.BackupPolicy{Configured: m.Plan.Recipients, Given: m.DataKeys, IsProduction: m.IsProduction}
	err = m.read(func(v *store.View) (err error) {
		seal, err = policy.SealOf(v, order)
		return err
	})
	return seal, err
}

// scheduledSeal returns the seal of what the node writes to its backup directory.
func (m *Maker) scheduledSeal() (envelope.Seal, error) {
	return m.sealOf(admin.BackupOrder{Recipients: m.Plan.Recipients})
}

// copyState writes one container under a seal.
func (m *Maker) copyState(ctx context.Context, to io.Writer, seal envelope.Seal) (summary snapshot.Summary, err error) {
	err = seal.Write(to, func(to io.Writer) (err error) {
		summary, err = m.Source.Backup(ctx, to, m.Observe.Progress)
		return err
	})
	return summary, err
}

// copyAfterSchedule returns snapshot.ErrBusy at once beside another request, and after scheduleTimeout beside a scheduled backup.
func (m *Maker) copyAfterSchedule(ctx context.Context, to io.Writer, seal envelope.Seal) (snapshot.Summary, error) {
	isOnlyRequest := m.requests.Add(1) == 1
	defer m.requests.Add(-1)
	waiting, cancel := context.WithTimeout(ctx, scheduleTimeout)
	defer cancel()
	for {
		summary, err := m.copyState(ctx, to, seal)
		if !isOnlyRequest || !errors.Is(err, snapshot.ErrBusy) {
			return summary, err
		}
		select {
		case <-waiting.Done():
			return summary, err
		case <-time.After(retryInterval):
		}
	}
}
