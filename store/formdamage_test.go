package store

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"coffer/store/boltpage"
)

func TestAPackedBundleThatTheDiskLosesBetweenTwoReadsIsDamage(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "state.db")
	d := openDiary(t, path, Options{FlushInterval: -1})
	defer d.close(t)
	b := d.Begin()
	for range 16 * bundleRows {
		d.pages.Append(b, []byte("the same words on every page"))
	}
	b.Merge()
	d.Commit(Applied{Index: 1, Version: packedVersion})
	d.scrubber.Wait()
	v := d.Latest()
	defer v.Close()
	d.pages.Get(v, 0)
	scan := v.base.rows[0].seek(nil)
	if err := os.Truncate(path, 2*int64(os.Getpagesize())); err != nil {
		t.Fatal(err)
	}
	for name, read := range map[string]func(){"lookup": func() { d.pages.Get(v, 1) }, "scan": scan.next} {
		t.Run(name, func(t *testing.T) {
			defer onCorruption(func(Corruption) {})
			read()
			t.Error("no damage was found")
		})
	}
}

func TestALookupInRunsRefusesALeafWithTheFlagOfABucket(t *testing.T) {
	t.Parallel()
	a := newArchive(t)
	p := pagesOf(t, a.file)
	p.mapped = a.file
	id := leaves(t, p, a.partitionRoot(t, 2))[0]
	leaf, err := p.recallBetween(id, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	boltpage.Order.PutUint32(leaf[boltpage.HeaderSize:], boltpage.BucketElement)
	if _, err := p.recallBetween(id, nil, nil); !errors.Is(err, boltpage.ErrElement) {
		t.Errorf("the lookup ends with %v", err)
	}
}
