package store

import (
	"bytes"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"coffer/node/tools/testenv"
)

// isHidden reports whether a read of a stored row neither finds it nor reports damage.
func (a *atlas) isHidden(v *View, id ID) (hidden bool) {
	defer onCorruption(func(Corruption) { hidden = false })
	return !a.notes.Has(v, id)
}

func TestAKeyThatIsDamagedWhileTheFileIsOpenHidesNoRow(t *testing.T) {
	t.Parallel()
	const rows, flips = 300, 600
	a := newAtlas(t)
	a.notes.Scattered(ByKey) // The version has no runs, so the rows lie in the tree.
	path := filepath.Join(t.TempDir(), "state.db")
	db := a.open(t, path, 1<<30)
	defer mustClose(t, db)
	a.putNotes(db, rows, func(i int) int { return 2 * i })
	mustFlush(t, db)
	file, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = file.Close() }()
	content, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	view := db.Latest()
	defer view.Close()
	content = content[:view.base.tx.Size()] // The file grows in large steps.
	write := func(at int, value byte) {
		if _, err := file.WriteAt([]byte{value}, int64(at)); err != nil {
			t.Fatal(err)
		}
	}
	random := rand.New(rand.NewPCG(testenv.Seed(t), 1))
	for range flips {
		// The first place with a key is in its leaf. The last is in the branch, if the key begins a leaf.
		key := []byte(noteID(2 * random.IntN(rows)))
		places := []int{bytes.Index(content, key), bytes.LastIndex(content, key)}
		at := places[random.IntN(2)] + random.IntN(len(key))
		write(at, content[at]^1<<random.IntN(8))
		for number := range rows {
			if a.isHidden(view, noteID(2*number)) {
				t.Fatalf("row %d is hidden by a bit of key %s, at byte %d", 2*number, key, at)
			}
		}
		write(at, content[at])
	}
	for _, number := range []int{-1, 1, rows + 1, 2 * rows} {
		if a.notes.Has(view, noteID(number)) {
			t.Errorf("row %d is found, and was never stored", number)
		}
	}
}

func TestAnEmptyTreeDoesNotHoldTheEmptyKey(t *testing.T) {
	t.Parallel()
	a := newAtlas(t)
	a.notes.Scattered(ByKey)
	db := a.open(t, filepath.Join(t.TempDir(), "state.db"), 1<<30)
	defer mustClose(t, db)
	view := db.Latest()
	defer view.Close()
	stored := view.base.rows[a.schema.rank(a.notes.bucket)]
	if _, found := stored.get(nil); found {
		t.Error("the empty key is found")
	}
}
