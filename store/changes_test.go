package store

import (
	"fmt"
	"path/filepath"
	"slices"
	"testing"
)

func TestChangesHasEachRowOfTheOpenCommandOnce(t *testing.T) {
	k := newBank(t)
	db := k.open(t, filepath.Join(t.TempDir(), "state.db"), 1<<20)
	b := db.Begin()
	k.accounts.Put(b, account{ID: "committed", Balance: 1})
	k.accounts.Put(b, account{ID: "deleted", Balance: 2})
	b.Merge()
	db.Commit(Applied{Index: 1})
	b = db.Begin()
	k.accounts.Put(b, account{ID: "merged", Balance: 3})
	k.accounts.Put(b, account{ID: "untouched", Balance: 4})
	b.Merge()

	b = db.Begin()
	k.accounts.Put(b, account{ID: "undone", Balance: 5})
	b.Undo()
	k.accounts.Put(b, account{ID: "merged", Balance: 6})
	k.accounts.Put(b, account{ID: "new", Balance: 7})
	k.accounts.Put(b, account{ID: "committed", Balance: 8})
	k.accounts.Delete(b, "deleted")
	k.accounts.Put(b, account{ID: "merged", Balance: 9})
	k.entries.Append(b, []byte("a journal has no changes"))
	balance := func(row any) string {
		if row == nil {
			return "none"
		}
		return fmt.Sprint(row.(*account).Balance)
	}
	var got []string
	for before, after := range b.Changes() {
		got = append(got, balance(before)+" to "+balance(after))
	}
	b.Merge()
	db.Commit(Applied{Index: 2})
	if want := []string{"3 to 9", "none to 7", "1 to 8", "2 to none"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
