package storetest

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"go.etcd.io/bbolt"

	"coffer/store"
)

type tag struct {
	Text string `cbor:"1,keyasint"`
}

var (
	chain   = store.NewChainedJournal("chain")
	journal = store.NewRawJournal("journal")
	tags    = store.NewTable("tags", func(t *tag) store.Text { return store.Text(t.Text) }).Scattered(store.ByScan)
	places  = []string{"chain", "journal", "tags"}
)

func textOf(place string, number int) []byte {
	return fmt.Appendf(nil, "in the %s, a text about customer %03d that is personal", place, number)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// change applies one entry of version 5 to a file.
func change(t *testing.T, path string, write func(*store.Batch)) {
	schema, err := store.NewSchema(chain, journal, tags)
	must(t, err)
	db, err := store.Open(store.Options{Path: path, Schema: schema, Stamp: []byte("test"), EagerRuns: true})
	must(t, err)
	b := db.Begin()
	write(b)
	b.Merge()
	db.Commit(store.Applied{Index: db.Published() + 1, Version: 5})
	must(t, db.Close())
}

func filledFile(t *testing.T, rows int) (path string) {
	path = filepath.Join(t.TempDir(), "state.db")
	change(t, path, func(b *store.Batch) {
		for number := range rows {
			chain.Append(b, textOf("chain", number))
			journal.Append(b, textOf("journal", number))
			tags.Put(b, tag{string(textOf("tags", number))})
		}
	})
	return path
}

func TestASearchFindsTheTextThatPackingHides(t *testing.T) {
	for _, rows := range []int{128, 900} { // Few rows lie inline, in the leaf that names their bucket.
		content, err := os.ReadFile(filledFile(t, rows))
		must(t, err)
		for _, place := range places {
			text := textOf(place, 77)
			if bytes.Contains(content, text) {
				t.Errorf("%q is not packed", text)
			}
			if !bytes.Contains(Searchable(content), text) {
				t.Errorf("%q is not found", text)
			}
		}
	}
}

// liveBytes returns what the trees of a file hold, both as it is stored and unpacked.
func liveBytes(t *testing.T, path string) (all []byte) {
	file, err := bbolt.Open(path, 0o600, &bbolt.Options{ReadOnly: true})
	must(t, err)
	must(t, file.View(func(tx *bbolt.Tx) error {
		return tx.ForEach(func(_ []byte, b *bbolt.Bucket) error {
			return b.ForEach(func(key, value []byte) error {
				all = append(append(all, key...), value...)
				all = AppendRows(all, key, value)
				return nil
			})
		})
	}))
	must(t, file.Close())
	return all
}

// The first row is a template, and the last key of a run is the bound of two parts.
func TestErasedTextLeavesEveryPackedForm(t *testing.T) {
	const rows = 256
	path := filledFile(t, rows)
	erased := map[int]bool{0: true, 1: true, 77: true, 128: true, rows - 1: true}
	change(t, path, func(b *store.Batch) {
		for number := range erased {
			chain.Rewrite(b, uint64(number), []byte("erased"))
			journal.Rewrite(b, uint64(number), []byte("erased"))
			tags.Delete(b, store.Text(textOf("tags", number)))
		}
	})
	live := liveBytes(t, path)
	for _, place := range places {
		for number := range rows {
			if text := textOf(place, number); bytes.Contains(live, text) == erased[number] {
				t.Errorf("%q is in the file: %t", text, erased[number])
			}
		}
	}
}
