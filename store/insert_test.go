package store

import (
	"path/filepath"
	"testing"
)

func TestAnInsertedRowIsIndexedAndCanBeChanged(t *testing.T) {
	a := newAtlas(t)
	db := a.open(t, filepath.Join(t.TempDir(), "state.db"), 0)
	defer func() { must(t, db.Close()) }()
	commitEntry(db, func(b *Batch) { a.cities.Insert(b, city{Name: "Graz", Country: "AT", Code: "grz"}) })
	commitEntry(db, func(b *Batch) { a.cities.Insert(b, city{Name: "Linz", Country: "AT", Code: "lnz"}) })
	commitEntry(db, func(b *Batch) { a.cities.Put(b, city{Name: "Linz", Country: "AT", Code: "lin"}) })
	v := db.Latest()
	defer v.Close()
	for code, want := range map[Text]string{"grz": "Graz", "lin": "Linz", "lnz": ""} {
		found, _ := a.byCode.Get(v, code)
		if found.Name != want {
			t.Errorf("the index gives %q for %s, want %q", found.Name, code, want)
		}
	}
}
