package kyc_test

import (
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"coffer/fsm/identity/kyc"
	"coffer/store"
)

func BenchmarkFirstPageOf100000Applications(b *testing.B) {
	cases := kyc.Module().Tables.Unbound[0].(*store.Table[store.ID, kyc.Case])
	schema, err := store.NewSchema(cases)
	if err != nil {
		b.Fatal(err)
	}
	db, err := store.Open(store.Options{Path: filepath.Join(b.TempDir(), "state.db"), Schema: schema})
	if err != nil {
		b.Fatal(err)
	}
	defer db.Close()
	batch := db.Begin()
	for i := range 100_000 {
		id := store.ID(strconv.Itoa(i))
		cases.Put(batch, kyc.Case{ID: id, User: id, Tenant: "t", Status: kyc.Pending, Details: strings.Repeat("x", 400), SubmittedAt: store.Time(i), Steps: []kyc.Step{{}}})
	}
	batch.Merge()
	db.Commit(store.Applied{Index: 1})
	if err := db.Flush(); err != nil {
		b.Fatal(err)
	}
	for b.Loop() {
		v := db.Latest()
		page, _ := store.Collect(kyc.Applications(v, "t", kyc.Pending, nil), 20)
		v.Close()
		if len(page) != 20 || page[19].ID != "19" {
			b.Fatal("the page is not the oldest twenty")
		}
	}
}
