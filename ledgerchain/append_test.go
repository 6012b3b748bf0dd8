package ledgerchain

import (
	"path/filepath"
	"slices"
	"testing"

	"coffer/store"
)

// restartedLedger is a ledger of some entries that has just been opened again.
func restartedLedger(t *testing.T, salt *Salt, entries int) *store.DB {
	t.Helper()
	path := filepath.Join(t.TempDir(), "state.db")
	db := openLedger(t, path)
	b := db.Begin()
	Found(b, "ledger.example.com/main")
	appendBatch(t, b, salt, entries)
	b.Merge()
	db.Commit(store.Applied{Index: 1})
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	db = openLedger(t, path)
	t.Cleanup(func() {
		if err := db.Close(); err != nil {
			t.Error(err)
		}
	})
	return db
}

// TestRefusedCommandsAfterARestartHashTheTilesOnce guards a follower against falling
// behind, because hashing the tiles takes much longer than a refusal.
func TestRefusedCommandsAfterARestartHashTheTilesOnce(t *testing.T) {
	salt, err := NewSalt([]byte("example-salt-not-for-production!"))
	if err != nil {
		t.Fatal(err)
	}
	var a Appender
	refuse := func(db *store.DB) *rebuiltTiles {
		t.Helper()
		b := db.Begin()
		defer b.Discard()
		if err := a.Open(b, salt); err != nil {
			t.Fatal(err)
		}
		if !slices.EqualFunc(a.end.open, openTiles(b, a.Next(), rootOfTile), slices.Equal) {
			t.Errorf("the open tiles at size %d are not those of the stored rows", a.Next())
		}
		for range TileWidth {
			if _, err := a.Append(&Draft{Kind: "transfer", Time: int64(a.Next() + 1), Payload: []byte(`{}`)}); err != nil {
				t.Fatal(err)
			}
		}
		return lastRebuilt.Load()
	}
	db := restartedLedger(t, salt, 3*TileWidth+5)
	first := refuse(db)
	if first == nil || refuse(db) != first {
		t.Error("the second refused command hashed the tiles again")
	}
	if refuse(restartedLedger(t, salt, 2*TileWidth+9)) == first {
		t.Error("another ledger got the tiles of the first")
	}
}
