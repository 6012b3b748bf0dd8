package store

import (
	"math/rand/v2"
	"path/filepath"
	"testing"

	"coffer/node/tools/testenv"
)

func TestABuiltFileWithRunsReadsAndChangesLikeItsOriginal(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		notes   int
		version uint32
		isEager bool
		sets    int
	}{
		"one large table":         {buildTreeRows + 5000, runsVersion, false, 1},
		"each table and hour":     {1200, runsVersion, true, 10},
		"one large packed table":  {packedTreeRows + 5000, packedVersion, false, 1},
		"each one packed":         {1200, packedVersion, true, 10},
		"a version without a run": {1200, runsVersion - 1, true, 0},
	} {
		t.Run(name, func(t *testing.T) {
			seed := testenv.Seed(t)
			a := &archive{atlas: newAtlas(t), notesCount: c.notes, states: map[uint64]string{}}
			a.scatter()
			a.version = c.version
			original := a.open(t, filepath.Join(t.TempDir(), "state.db"), 1<<30)
			defer mustClose(t, original)
			a.fill(original, rand.New(rand.NewPCG(seed, 0)))
			a.note(t, original)
			original.options.EagerRuns = c.isEager
			built := a.open(t, original.copied(t), 1<<30)
			defer mustClose(t, built)
			if sets := len(catalogOf(built).Sets); sets != c.sets {
				t.Errorf("%d tables have runs, want %d", sets, c.sets)
			}
			churned := func(db *DB) string {
				a.churn(db, rand.New(rand.NewPCG(seed, 1)), 400)
				a.note(t, db)
				v := db.Latest()
				defer v.Close()
				v.CheckPages(func(err error) { t.Error(err) })
				v.Check(func(p Problem) { t.Error(p) }, func(Checked) {})
				return a.states[v.Index()]
			}
			if churned(built) != churned(original) {
				t.Error("the built file has other rows")
			}
		})
	}
}
