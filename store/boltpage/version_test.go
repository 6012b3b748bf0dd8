package boltpage

import (
	"os"
	"testing"

	"golang.org/x/mod/modfile"
)

// This package and cluster/commitrecord.go read and write bbolt's pages as bytes, which no interface of bbolt promises.
// Before a version changes here, compare the new internal/common (meta and page layout), tx.go (order of writes, a meta
// page written whole) and node.go (splits) with them, and run the faults T5 and T14 of store and cluster.
func TestThePagesAreThoseOfTheVersionsThatWereReviewed(t *testing.T) {
	reviewed := map[string]string{"go.etcd.io/bbolt": "v1.5.1", "github.com/hashicorp/raft-boltdb/v2": "v2.3.1"}
	text, err := os.ReadFile("../../go.mod")
	if err != nil {
		t.Fatal(err)
	}
	module, err := modfile.Parse("go.mod", text, nil)
	if err != nil {
		t.Fatal(err)
	}
	used := map[string]string{}
	for _, r := range module.Require {
		used[r.Mod.Path] = r.Mod.Version
	}
	for _, r := range module.Replace {
		used[r.Old.Path] = r.New.String()
	}
	for path, version := range reviewed {
		if used[path] != version {
			t.Errorf("%s is at %q, but the code that reads its pages was reviewed against %s", path, used[path], version)
		}
	}
}
