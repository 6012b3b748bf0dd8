package upgrade

import (
	"archive/tar"
	"compress/gzip"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"go.etcd.io/bbolt"
)

// releasedBuckets lists the buckets of a state file that 8e3049b has written.
func releasedBuckets(t *testing.T) (names []string) {
	t.Helper()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	packed, err := os.Open("../../testdata/releases/8e3049b/serve.tar.gz")
	must(err)
	defer func() { must(packed.Close()) }()
	unpacked, err := gzip.NewReader(packed)
	must(err)
	archive := tar.NewReader(unpacked)
	for name := ""; name != "./state.db"; {
		header, err := archive.Next()
		must(err)
		name = header.Name
	}
	file, err := os.Create(filepath.Join(t.TempDir(), "state.db"))
	must(err)
	_, err = io.Copy(file, archive)
	must(errors.Join(err, file.Close()))
	db, err := bbolt.Open(file.Name(), 0o600, &bbolt.Options{ReadOnly: true})
	must(err)
	must(errors.Join(db.View(func(tx *bbolt.Tx) error {
		return tx.ForEach(func(name []byte, _ *bbolt.Bucket) error {
			names = append(names, string(name))
			return nil
		})
	}), db.Close()))
	return names
}

func TestEveryOldTableIsConvertedOrKnowinglyDropped(t *testing.T) {
	listed := []string{"store.meta"} // says what the file is, and is written anew
	for _, table := range tables {
		if (table.convert == nil) == (table.dropped == "") {
			t.Errorf("%s must be converted, or dropped for a reason", table.name)
		}
		listed = append(listed, table.name)
	}
	slices.Sort(listed)
	if diff := cmp.Diff(releasedBuckets(t), listed); diff != "" {
		t.Errorf("buckets (-released +listed):\n%s", diff)
	}
}
