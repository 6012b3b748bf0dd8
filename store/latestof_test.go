package store

import (
	"path/filepath"
	"testing"
	"time"
)

func TestAViewOfSomeTablesFollowsOnlyThose(t *testing.T) {
	type note struct {
		Text string `cbor:"1,keyasint"`
	}
	keys := NewTable("keys", func(*note) ID { return "row" })
	others := NewTable("others", func(*note) ID { return "row" })
	schema, err := NewSchema(keys, others)
	if err != nil {
		t.Fatal(err)
	}
	db, err := Open(Options{Path: filepath.Join(t.TempDir(), "state.db"), Schema: schema, Stamp: []byte("notes"), FlushInterval: time.Hour})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	open := db.LatestOf(keys)
	for _, step := range []struct {
		write func(*Batch)
		text  string
		index uint64
	}{
		{func(b *Batch) { keys.Put(b, note{"valid"}) }, "valid", 1},
		{func(b *Batch) { others.Put(b, note{"paid"}) }, "valid", 1},
		{func(b *Batch) { keys.Put(b, note{"revoked"}) }, "revoked", 3},
		{func(*Batch) {}, "revoked", 3},
		{func(b *Batch) { keys.Delete(b, "row") }, "", 5},
	} {
		b := db.Begin()
		step.write(b)
		b.Merge()
		db.Commit(Applied{Index: db.Published() + 1})
		v := open()
		got, _ := keys.Get(v, "row")
		if got.Text != step.text || v.Index() != step.index {
			t.Errorf("entry %d shows %q at %d, want %q at %d", db.Published(), got.Text, v.Index(), step.text, step.index)
		}
		v.Close()
	}
}
