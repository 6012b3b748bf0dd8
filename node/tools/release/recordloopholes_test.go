//go:build linux

package release

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/modules"
	"coffer/http/api/secret"
	"coffer/node/offline"
	"coffer/node/offsite"
	"coffer/node/offsite/place"
	"coffer/node/offsite/replay"
	"coffer/node/offsite/shipper"
	"coffer/node/tools/rig"
	"coffer/snapshot"
	"coffer/store"
)

// TestRecordLoopholes tells the story at version 6, and writes its logs and offsite stores. Release 0.6 has run it with
// RECORD set to its folder. Without that variable the files are discarded, and the test shows that the story still works.
func TestRecordLoopholes(t *testing.T) {
	t.Parallel()
	folder := cmp.Or(os.Getenv("RECORD"), t.TempDir())
	secrets := filepath.Join(folder, loopholeSecretsFixture)
	if _, err := os.Stat(secrets); !errors.Is(err, fs.ErrNotExist) {
		t.Fatalf("%s may exist already, and no fixture is written twice", secrets)
	}
	writeLines(t, secrets, []string{
		"AUTH_JWT_SECRET=token-key-of-a-recorded-release-not-for-production",
		"VEILNETX_SALT=" + fsmtest.Secret,
		"COFFER_DATA_KEY=" + loopholeDataKey,
		"COFFER_CHAIN_KEY=000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f",
	})
	for name, b := range map[string]*bank.Bank{switchedOffLedger: beginSwitchedOff(t), upgradedLedger: beginUpgraded(t)} {
		tellStory(b)
		path := filepath.Join(folder, name+loopholeLogSuffix)
		writeLog(t, path, b)
		r := readRecording(t, path)
		r.expectLoopholesOpen(t)
		pack(t, filepath.Join(folder, name+loopholeStoreSuffix), shipStory(t, r))
	}
}

// shipStory lets a leader's shipper fill a new offsite store, and returns its directory. The base has the state that the
// story restores before its first loophole, so every loophole is only in the segments.
func shipStory(t *testing.T, r recording) (dir string) {
	restoredAt, _ := r.useOf(t, loopholes()[0].name)
	db := restoredStore(t, r, restoredAt)
	defer func() { check(t, db.Abandon()) }()
	machine := r.machineOn(t, db)
	dir = t.TempDir()
	config := shipperConfig(t, r, db, machine, dir)
	check(t, offsite.Init(t.Context(), config.Address))

	leader := shipper.New(config)
	leading, stop := context.WithCancel(t.Context())
	var running sync.WaitGroup
	defer running.Wait()
	defer stop()
	running.Go(func() { leader.Run(leading) })
	rig.Eventually(t, "the base is proven", func() bool { return !leader.Proven().IsZero() })
	applyLogs(t, machine, r.logs[restoredAt:]...)
	stop()
	running.Wait()
	check(t, leader.Finish(t.Context()))
	return dir
}

// restoredStore returns the state after some entries of a recording, in the next epoch, as a restore leaves it.
func restoredStore(t *testing.T, r recording, entries int) *store.DB {
	schema, err := fsm.Schema(modules.All())
	check(t, err)
	file := store.Options{Path: filepath.Join(t.TempDir(), "state.db"), Schema: schema, Stamp: []byte("story"), Fatal: func(err error) { t.Error(err) }}
	db, err := store.Open(file)
	check(t, err)
	applyLogs(t, r.machineOn(t, db), r.logs[:entries]...)
	v := db.Latest()
	applied := v.Applied()
	v.Close()
	applied.Epoch = restoredEpoch
	check(t, db.Close())
	check(t, store.Relabel(file, file.Stamp, applied))
	db, err = store.Open(file)
	check(t, err)
	return db
}

// shipperConfig is what a node would give its shipper, except that the recording stands for the Raft log.
func shipperConfig(t *testing.T, r recording, db *store.DB, machine *fsm.Machine, dir string) shipper.Config {
	const clusterID = "test" // as fsmtest has founded it
	address, err := offsite.Parse("file://"+dir, place.Options{})
	check(t, err)
	keys, err := secret.NewDataKeys(loopholeDataKey)
	check(t, err)
	schema, err := fsm.Schema(modules.All())
	check(t, err)
	quiet := slog.New(slog.DiscardHandler)
	copier := snapshot.NewExchange(snapshot.Config{
		DB: db, Schema: schema, Dir: t.TempDir(), Source: snapshot.Source{ClusterID: clusterID, Sums: offline.Sums}, Newest: fsm.NewestVersion, Logger: quiet,
	})
	return shipper.Config{
		Address: address, Keys: keys, ClusterID: clusterID, DB: db, Machine: machine, Copy: copier.Copy,
		Entry:     func(index uint64) (*raft.Log, error) { return r.logs[index-1], nil },
		Every:     24 * time.Hour,
		Retention: offsite.Retention{Logged: 1, Expired: func([]time.Time) []time.Time { return nil }},
		Prove: func(ctx context.Context, from *offsite.Store, b offsite.Base) error {
			scratch := t.TempDir()
			return replay.Prove(ctx, replay.Options{
				Store: from, Path: filepath.Join(scratch, "state.db"), Scratch: scratch, Salt: fsmtest.Secret, Sums: offline.Sums,
				Check: offline.CheckInBackground(ctx, fsmtest.Secret),
			}, b)
		},
		CheckRoom:  func() error { return nil },
		Restorable: func(uint64) {},
		// The recorded log has no place for alarms.
		Raise:   func(context.Context, string, string) error { return nil },
		End:     func(context.Context, string) error { return nil },
		CatchUp: func(context.Context) error { return nil },
		Alert:   func(text string, about ...any) { t.Log(text, about) },
		Logger:  quiet,
		Clock:   fsmtest.Start.Std,
		Timing:  shipper.StandardTiming(),
	}
}
