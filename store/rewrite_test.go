package store

import (
	"path/filepath"
	"testing"
	"time"
)

// Row 0 is in the file when it is rewritten, row 2 in memory, row 3 of the same command.
func TestARewrittenRowIsTheSameInEveryLayer(t *testing.T) {
	path := filepath.Join(t.TempDir(), "state.db")
	d := openDiary(t, path, Options{})
	d.write("a")
	d.write("b")
	d.close(t)
	d = openDiary(t, path, Options{FlushInterval: time.Hour})
	d.write("c")
	before := d.Latest()
	b := d.Begin()
	d.pages.Append(b, []byte("d"))
	for _, number := range []uint64{0, 2, 3} {
		d.pages.Rewrite(b, number, []byte("-"))
		if got := d.pages.Get(b, number); string(got) != "-" {
			t.Errorf("the batch reads %q as row %d", got, number)
		}
	}
	b.Merge()
	b = d.Begin()
	d.pages.Rewrite(b, 1, []byte("!"))
	b.Discard()
	d.Commit(Applied{Index: d.Published() + 1})
	d.reads(t, before, "abc")
	d.reads(t, d.Latest(), "-b--")
	d.close(t)
	d = openDiary(t, path, Options{})
	d.reads(t, d.Latest(), "-b--")
	d.close(t)
}

// reads compares all pages of a view, and closes it.
func (d *diary) reads(t *testing.T, v *View, want string) {
	t.Helper()
	defer v.Close()
	var scanned, got string
	for number, row := range d.pages.Scan(v, 0, 100) {
		scanned, got = scanned+string(row.Bytes), got+string(d.pages.Get(v, number))
	}
	if scanned != want || got != want {
		t.Errorf("scanned %q, got %q, want %q", scanned, got, want)
	}
}
