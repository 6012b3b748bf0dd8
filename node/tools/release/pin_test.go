package release

import (
	"path/filepath"
	"slices"
	"testing"
)

// pinned is the folder of the last release. A program that follows its manual must keep working. The other releases
// have only their stored data.
var pinned = filepath.Join(releases, commits[len(commits)-1])

const (
	// manualFixture has the README and the folder docs, without pictures and release notes.
	manualFixture = "manual.tar.gz"
	// offeredFixture lists what operators and their scripts can use.
	offeredFixture = "offered.txt"
	// documentsFixture has the OpenAPI documents by their paths.
	documentsFixture = "openapi.json.gz"
	// clientsFixture lists what the clients of the ledger API export.
	clientsFixture = "clients.txt"
	// programsFixture has the programs of testdata/clients that use the clients, and the sources of
	// the client for Go, under their paths in the repository.
	programsFixture = "programs.tar.gz"
)

// pinFixtures describe a release's program and not its data, so the next release replaces them.
var pinFixtures = []string{manualFixture, offeredFixture, documentsFixture, clientsFixture, programsFixture}

func TestOnlyTheLastReleaseIsPinned(t *testing.T) {
	for _, name := range pinFixtures {
		paths, err := filepath.Glob(filepath.Join(releases, "*", name))
		check(t, err)
		if !slices.Equal(paths, []string{filepath.Join(pinned, name)}) {
			t.Errorf("only %s may have %s, but there are %q", pinned, name, paths)
		}
	}
}
