package backup

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"log/slog"
	"os"
	"testing"
	"time"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/modules"
	"coffer/http/admin"
	"coffer/node/datadir"
	"coffer/node/envelope"
	"coffer/node/offline"
	"coffer/snapshot"
)

// host is a Maker on a real state machine, with what it has reported.
type host struct {
	*Maker
	kept    int
	failing bool
	made    int
	alerts  []string
}

func newHost(t *testing.T, plan Plan) *host {
	b := bank.New(t, fsmtest.Options{})
	b.Register("ann@example.org")
	return hostOn(t, b, plan)
}

func hostOn(t *testing.T, b *bank.Bank, plan Plan) *host {
	schema, err := fsm.Schema(modules.All())
	if err != nil {
		t.Fatal(err)
	}
	logger := slog.New(slog.DiscardHandler)
	h := &host{}
	h.Maker = &Maker{
		Plan: plan,
		Dir:  &datadir.DataDir{Path: t.TempDir(), Identity: datadir.Identity{ClusterID: "c", NodeID: "n"}},
		Salt: fsmtest.Secret,
		DB:   b.DB(),
		Source: snapshot.NewExchange(snapshot.Config{
			DB: b.DB(), Schema: schema, Dir: t.TempDir(), Newest: fsm.NewestVersion, Logger: logger,
			Source: snapshot.Source{ClusterID: "c", Program: "test", Sums: offline.Sums},
		}),
		CatchUp:         func(context.Context) error { return nil },
		IsBroken:        func() bool { return false },
		IsEpochRecorded: func() bool { return true },
		Fatal:           func(err error) { t.Error(err) },
		Observe: Observe{
			Copied:  func() {},
			Made:    func(time.Time, int64) { h.made++ },
			Kept:    func(made []time.Time) { h.kept = len(made) },
			Planned: func(_ time.Time, failed bool) { h.failing = failed },
		},
		Alert:  func(text string, _ ...any) { h.alerts = append(h.alerts, text) },
		Logger: logger,
		Clock:  func() time.Time { return b.Clock.Std() },
	}
	return h
}

func (h *host) container(t *testing.T, order admin.BackupOrder) []byte {
	t.Helper()
	var to bytes.Buffer
	made, err := h.Write(t.Context(), &to, order)
	want := sha256.Sum256(to.Bytes())
	if err != nil || made.SHA256 != hex.EncodeToString(want[:]) {
		t.Fatalf("the backup has the hash %s, want %x: %v", made.SHA256, want, err)
	}
	return to.Bytes()
}

// Copies of a stale state would push good backups out. An operator who asks for one gets what there is.
func TestWithoutALeaderOnlyARequestedBackupIsMade(t *testing.T) {
	t.Parallel()
	h := newHost(t, Plan{Dir: t.TempDir(), Every: time.Hour, Keep: 1})
	h.CatchUp = func(context.Context) error { return cluster.ErrNoMajority }
	h.newSchedule().step(t.Context(), h.Clock())
	files, err := os.ReadDir(h.Plan.Dir)
	if err != nil || len(files) > 0 || h.made > 0 {
		t.Errorf("the schedule has left %v: %v", files, err)
	}
	h.container(t, admin.BackupOrder{})
	if h.made != 1 {
		t.Errorf("%d backups are reported", h.made)
	}
}

func TestAFailedBackupIsNotReportedAsMade(t *testing.T) {
	t.Parallel()
	h := newHost(t, Plan{})
	_, err := h.Write(t.Context(), new(bytes.Buffer), admin.BackupOrder{Recipients: []string{"no recipient"}})
	if !errors.Is(err, envelope.ErrRecipient) || h.made > 0 {
		t.Errorf("%d backups are reported: %v", h.made, err)
	}
}

// busySource is a Source that the schedule occupies for some attempts.
type busySource struct {
	Source
	attempts int
}

func (s *busySource) Backup(ctx context.Context, to io.Writer, progress snapshot.Progress) (snapshot.Summary, error) {
	if s.attempts > 0 {
		s.attempts--
		return snapshot.Summary{}, snapshot.ErrBusy
	}
	return s.Source.Backup(ctx, to, progress)
}

func TestARequestedBackupWaitsForAScheduledOne(t *testing.T) {
	t.Parallel()
	h := newHost(t, Plan{})
	h.Source = &busySource{Source: h.Source, attempts: 2}
	h.container(t, admin.BackupOrder{})
	if h.made != 1 {
		t.Errorf("%d backups are reported", h.made)
	}
}
