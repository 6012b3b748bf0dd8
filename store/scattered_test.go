package store

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"go.etcd.io/bbolt"

	"coffer/node/tools/testenv"
	"coffer/store/runs"
)

// scatter makes all tables of the atlas take sorted runs from their first flush on.
func (a *atlas) scatter() {
	a.cities.Scattered(ByScan)
	a.byCountry.bucket.scattered = ByScan
	a.byCode.Scattered()
	a.notes.Scattered(ByKeyOnce)
	a.visits.Scattered()
	a.version = runsVersion
}

func catalogOf(db *DB) *runs.Catalog {
	b := db.hold()
	defer db.release(b)
	return b.catalog
}

func isMerging(db *DB) bool {
	return slices.ContainsFunc(catalogOf(db).Sets, func(s runs.Set) bool {
		return slices.ContainsFunc(s.Runs, func(r runs.Run) bool { return r.Inputs > 0 })
	})
}

func TestScatteredTablesReadLikeTheModel(t *testing.T) {
	t.Parallel()
	seed := testenv.Seed(t)
	for i := range uint64(longCount(4)) {
		a := newAtlas(t)
		a.scatter()
		a.log.bucket.chained = i%2 == 0
		a.packsFrom = []uint64{1, 40, 80, 0}[i%4]
		a.runModel(t, seed+i, 200)
	}
}

// mergingArchive returns an open file whose oldest rows are in trees, and in which a merge of runs is under way.
// It has passed to packedVersion, so its runs and its chain have both forms.
func mergingArchive(t testing.TB, seed uint64) (a *archive, db *DB, path string) {
	random := rand.New(rand.NewPCG(seed, 9))
	a = &archive{atlas: newAtlas(t), notesCount: 1200, states: map[uint64]string{}}
	path = filepath.Join(t.TempDir(), "state.db")
	a.log.bucket.chained = true
	db = a.open(t, path, 1<<30)
	a.fill(db, random)
	a.note(t, db)
	a.scatter()
	db.options.EagerRuns = true
	for flush := range 100 {
		if flush == 2 {
			a.version = packedVersion
		}
		a.churn(db, random, 400)
		a.note(t, db)
		if isMerging(db) {
			return a, db, path
		}
	}
	t.Fatal("no merge is under way")
	return nil, nil, ""
}

func mustClose(t testing.TB, db *DB) {
	t.Helper()
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
}

func TestT5PowerLossInTheMiddleOfAMerge(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	seed := testenv.Seed(t)
	for round := range uint64(longCount(2)) {
		a, db, path := mergingArchive(t, seed+round)
		o := &outage{archive: a, seed: seed + round, before: trimmed(t, mustRead(t, path))}
		o.replay(db)
		o.note(t, db)
		mustClose(t, db)
		o.after = trimmed(t, mustRead(t, path))
		o.diff()
		random := rand.New(rand.NewPCG(seed, round))
		for i := range imagesPerOutage {
			what, file := o.crash(random, i)
			if _, err := o.check(a.place(t, file)); err != nil {
				t.Fatalf("round %d, image %d, %s: %v", round, i, what, err)
			}
		}
	}
}

func TestFlippedBytesInRunsNeverGiveAWrongAnswer(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	seed := testenv.Seed(t)
	a, db, path := mergingArchive(t, seed)
	mustClose(t, db)
	a.file = trimmed(t, mustRead(t, path))
	verdicts := map[verdict]int{}
	random := rand.New(rand.NewPCG(seed, 14))
	for i := range uint64(longCount(60)) {
		damaged := a.place(t, flip(random, a.file))
		var v verdict
		var err error
		if i%4 == 0 {
			v, err = a.inspect(t, damaged)
		} else {
			v, err = a.serve(t, damaged, -1, seed+i)
		}
		if err != nil {
			t.Fatalf("try %d: %v", i, err)
		}
		verdicts[v]++
		if err := os.Remove(damaged); err != nil {
			t.Fatal(err)
		}
	}
	t.Log(verdicts)
}

func TestALostCatalogOrBucketOfRunsIsRefused(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	a, db, path := mergingArchive(t, 1)
	mustClose(t, db)
	for name, lose := range map[string]func(*bbolt.Tx) error{
		"catalog": func(tx *bbolt.Tx) error { return tx.Bucket([]byte(metaBucket)).Delete(catalogKey) },
		"bucket":  func(tx *bbolt.Tx) error { return tx.DeleteBucket([]byte(runsBucket)) },
	} {
		damaged := a.place(t, mustRead(t, path))
		file, err := bbolt.Open(damaged, 0o600, nil)
		if err != nil {
			t.Fatal(err)
		}
		if err := errors.Join(file.Update(lose), file.Close()); err != nil {
			t.Fatal(err)
		}
		_, err = Open(Options{Path: damaged, Schema: a.schema, Stamp: []byte("atlas")})
		if !errors.Is(err, errRunsLost) {
			t.Errorf("without the %s: %v", name, err)
		}
	}
}

// listExport lists the rows of a copy of the state.
func listExport(t testing.TB, db *DB) (rows []string) {
	t.Helper()
	e, err := db.Export()
	if err != nil {
		t.Fatal(err)
	}
	defer e.Close()
	err = e.Rows(func(r Row) error {
		rows = append(rows, fmt.Sprintf("%s %x %x", r.Bucket, r.Key, r.Sealed))
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return rows
}

func TestAStateInRunsIsExportedLikeOneInTrees(t *testing.T) {
	t.Parallel()
	var all [2][]string
	for side := range all {
		a := &archive{atlas: newAtlas(t), notesCount: 1200, states: map[uint64]string{}}
		if side == 1 {
			a.scatter()
		}
		db := a.open(t, filepath.Join(t.TempDir(), "state.db"), 1<<30)
		random := newRandom()
		a.fill(db, random)
		for flush := range 12 {
			if side == 1 && flush == 6 {
				a.version = packedVersion
			}
			a.churn(db, random, 400)
			a.note(t, db)
		}
		all[side] = listExport(t, db)
		if hasRuns := len(catalogOf(db).Sets) > 0; hasRuns != (side == 1) {
			t.Errorf("side %d has runs: %t", side, hasRuns)
		}
		mustClose(t, db)
	}
	if !slices.Equal(all[0], all[1]) {
		t.Errorf("%d rows from trees differ from %d rows from runs", len(all[0]), len(all[1]))
	}
}

func TestNoRunIsWrittenBeforeItsVersion(t *testing.T) {
	t.Parallel()
	a := &archive{atlas: newAtlas(t), notesCount: 600, states: map[uint64]string{}}
	a.scatter()
	path := filepath.Join(t.TempDir(), "state.db")
	db := a.open(t, path, 1<<30)
	defer mustClose(t, db)
	for _, a.version = range []uint32{runsVersion - 1, runsVersion} {
		a.churn(db, newRandom(), 400)
		a.note(t, db)
		if hasRuns := bytes.Contains(mustRead(t, path), []byte(runsBucket)); hasRuns != (a.version == runsVersion) {
			t.Errorf("at version %d the file has runs: %t", a.version, hasRuns)
		}
	}
}

func TestADroppedPartitionLeavesNoRun(t *testing.T) {
	t.Parallel()
	a, db, _ := mergingArchive(t, 1)
	defer mustClose(t, db)
	b := db.Begin()
	a.visits.Drop(b, Time(6*Hour))
	b.Merge()
	db.Commit(Applied{Index: db.Published() + 1, Version: a.version})
	a.note(t, db)
	var hours []int64
	for _, s := range catalogOf(db).Sets {
		if s.Name.Table == a.visits.bucket.name {
			hours = append(hours, s.Name.Partition)
		}
	}
	slices.Sort(hours)
	if !slices.Equal(hours, []int64{6, 7, 8}) || len(catalogOf(db).Expired) > 0 {
		t.Errorf("hours %v have runs, and %v wait to be deleted", hours, catalogOf(db).Expired)
	}
	v := db.Latest()
	defer v.Close()
	v.Check(func(p Problem) { t.Error(p) }, func(Checked) {})
}

// The writer asks only those hours whose filter may have a key. After a start it builds the filters from the file.
func TestTheWriterFindsKeysInTheRunsOfAPartitionAfterAStart(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	a, db, path := mergingArchive(t, 1)
	want := a.states[db.Published()]
	mustClose(t, db)
	db = a.open(t, path, 1<<30)
	defer mustClose(t, db)
	db.scrubber.Wait()
	b := db.Begin()
	defer b.Discard()
	if a.dump(b) != want {
		t.Error("the writer reads other rows than were stored")
	}
}

// An hour that begins in the middle of a busy flush has all its rows in runs, and none in its tree.
func TestADamagedNameOfAPartitionWithOnlyRunsIsRefused(t *testing.T) {
	t.Parallel()
	const hour = 499_999
	a := newAtlas(t)
	a.scatter()
	path := filepath.Join(t.TempDir(), "state.db")
	db := a.open(t, path, 1<<30)
	b := db.Begin()
	a.visits.Put(b, Time(hour*Hour), visit{ID: "request"})
	b.Merge()
	db.Commit(Applied{Index: 1, Version: a.version})
	mustClose(t, db)
	name := appendHour(nil, hour)
	file := bytes.ReplaceAll(mustRead(t, path), name, appendHour(nil, hour^1))
	_, err := Open(Options{Path: new(archive).place(t, file), Schema: a.schema, Stamp: []byte("atlas")})
	if !errors.Is(err, errRunsWithoutTree) {
		t.Errorf("got %v", err)
	}
}
