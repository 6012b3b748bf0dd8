package store

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"coffer/node/tools/testenv"
	"coffer/store/boltpage"
)

type rowSet map[string]string

func (s rowSet) add(r Row) error {
	s[fmt.Sprintf("%s %x", r.Bucket, r.Key)] = string(r.Value())
	return nil
}

// salvage also builds a file of the rows, which proves their order.
func (d *badDisk) salvage() (found rowSet, problems int, err error) {
	s, err := OpenSalvage(d.options)
	if err != nil {
		return nil, 0, err
	}
	file, err := Build(Options{Path: filepath.Join(d.t.TempDir(), "state.db"), Schema: d.schema})
	d.must(err)
	found = rowSet{}
	d.must(s.Rows(func(r Row) error { return errors.Join(found.add(r), file.Add(r)) }, func(Problem) { problems++ }))
	d.must(file.Finish(s.Applied()))
	return found, problems, s.Close()
}

// closeAndSalvage expects the salvage of a sound file to be its export, and returns that.
func (d *badDisk) closeAndSalvage(db *DB) rowSet {
	whole := rowSet{}
	e, err := db.Export()
	d.must(err)
	d.must(e.Rows(whole.add))
	e.Close()
	d.must(db.Close())
	found, problems, err := d.salvage()
	if err != nil || problems > 0 || !maps.Equal(found, whole) {
		d.t.Fatalf("a sound file gives %d of %d rows and %d problems: %v", len(found), len(whole), problems, err)
	}
	return whole
}

func TestASalvageHasTheRowsOfSortedRuns(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	a, db, _ := mergingArchive(t, testenv.Seed(t))
	d := &badDisk{atlas: a.atlas, t: t, options: db.options}
	part := leavesByKey(t, db)
	maps.DeleteFunc(part, func(name string, _ boltpage.Page) bool { return !strings.HasPrefix(name, runsBucket) })
	whole := d.closeAndSalvage(db)
	for _, page := range part {
		d.write(int(page.ID())*os.Getpagesize(), make([]byte, len(page)))
	}
	found, problems, err := d.salvage()
	if err != nil || problems == 0 || len(found) == 0 || maps.Equal(found, whole) {
		t.Errorf("without its runs it gives %d of %d rows and %d problems: %v", len(found), len(whole), problems, err)
	}
}

func TestASalvageHasTheRowsBesideEachDamagedLeaf(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	d := newBadDisk(t)
	db := d.start()
	d.must(d.rewrite(db))
	b := db.Begin()
	for i := range 1000 {
		d.log.Add(b, visit{ID: fmt.Sprint(i * i * i), City: "Ghent"})
	}
	b.Merge()
	d.must(d.rewrite(db))
	pages := leavesByKey(t, db)
	whole := d.closeAndSalvage(db)
	refused := 0
	for name, page := range pages {
		offset := int(page.ID()) * os.Getpagesize()
		d.write(offset, make([]byte, len(page)))
		found, problems, err := d.salvage()
		d.write(offset, page)
		if err != nil {
			refused++
			continue
		}
		maps.DeleteFunc(found, func(key, value string) bool { return value != whole[key] })
		if problems == 0 || len(found) < badDiskRows {
			t.Errorf("%s: %d of %d rows are right, with %d problems", name, len(found), len(whole), problems)
		}
	}
	if refused > 1 {
		t.Errorf("%d leaves keep a salvage from starting, and only that of the meta rows may", refused)
	}
}

func TestAReadAfterCloseIsNoDamage(t *testing.T) {
	t.Parallel()
	d := newBadDisk(t)
	d.options.Damaged = func(err error) { t.Errorf("a sound file is reported: %v", err) }
	db := d.start()
	d.must(d.rewrite(db))
	d.must(db.Close())
	err := withoutPanic(func() error {
		d.cities.Has(db.Latest(), "Ghent")
		return nil
	})
	if !errors.Is(err, ErrClosed) {
		t.Errorf("the read ends with %v", err)
	}
}
