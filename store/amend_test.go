package store

import (
	"path/filepath"
	"testing"
)

func TestAnAmendedRowIsIndexedOnceAndFoundAsItStands(t *testing.T) {
	a := newAtlas(t)
	db := a.open(t, filepath.Join(t.TempDir(), "state.db"), 0)
	defer func() { must(t, db.Close()) }()
	commitEntry(db, func(b *Batch) { a.notes.Amend(b, &visit{ID: "first", City: "Graz"}) })
	commitEntry(db, func(b *Batch) { a.cities.Amend(b, &city{Name: "Graz", Country: "AT", Code: "grz"}) })
	commitEntry(db, func(b *Batch) { a.cities.Amend(b, &city{Name: "Graz", Country: "Austria", Code: "grz"}) })
	v := db.Latest()
	defer v.Close()
	if found, ok := a.byCode.Get(v, "grz"); !ok || found.Country != "Austria" {
		t.Errorf("the index gives %+v, %v", found, ok)
	}
	if found, _ := a.notes.Get(v, "first"); found.City != "Graz" {
		t.Errorf("a table without an index gives %+v", found)
	}
}
