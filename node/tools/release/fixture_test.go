// Package release tests today's code against what every release has stored, and against what the
// manual of the last release shows. It has only tests. testdata/releases/README.md describes the fixtures.
package release

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const (
	// root is the top of the repository.
	root = "../../.."
	// releases has one folder for each release, named after its commit.
	releases = root + "/testdata/releases"
)

// commits names the releases. The index of each is its state-machine version.
var commits = []string{"8e3049b", "b52b99c", "55a99afe", "38a5aa41", "a5479d73", "6d008242", "0c8e5bb7"}

// versionOf returns the state-machine version of the release in a folder.
func versionOf(t *testing.T, folder string) uint32 {
	t.Helper()
	version := slices.Index(commits, filepath.Base(folder))
	if version < 0 {
		t.Fatalf("%s is no release: add its name to the list commits", folder)
	}
	return uint32(version)
}

// eachFixture runs a parallel subtest for every file of every release that matches
// the pattern. It fails if there is none, so that no test passes without a fixture.
func eachFixture(t *testing.T, pattern string, test func(t *testing.T, path string)) {
	t.Helper()
	paths, err := filepath.Glob(filepath.Join(releases, "*", pattern))
	if err != nil || len(paths) == 0 {
		t.Fatalf("no release has a file %s: %v", pattern, err)
	}
	for _, path := range paths {
		name := releaseOf(path)
		if filepath.Base(path) != pattern {
			name += "/" + filepath.Base(path)
		}
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t, path)
		})
	}
}

// releaseOf returns the name of the release that a fixture belongs to.
func releaseOf(path string) string { return filepath.Base(filepath.Dir(path)) }

// check ends the test if there is an error.
func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// read returns the content of a file, decompressed if its name ends in .gz.
func read(t testing.TB, path string) []byte {
	t.Helper()
	content, err := os.ReadFile(path)
	check(t, err)
	if filepath.Ext(path) != ".gz" {
		return content
	}
	plain, err := gzip.NewReader(bytes.NewReader(content))
	check(t, err)
	content, err = io.ReadAll(plain)
	check(t, err)
	return content
}

func readLines(t testing.TB, path string) []string {
	t.Helper()
	return strings.Split(strings.TrimSuffix(string(read(t, path)), "\n"), "\n")
}

// decode reads JSON and keeps every digit of its numbers.
func decode[T any](t testing.TB, text []byte) (value T) {
	t.Helper()
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.UseNumber()
	if err := decoder.Decode(&value); err != nil {
		t.Fatalf("%v in %s", err, text)
	}
	return value
}

// shortDir is like t.TempDir, but its path is short enough for a Unix socket.
func shortDir(t testing.TB) string {
	t.Helper()
	dir, err := os.MkdirTemp("", "release")
	check(t, err)
	t.Cleanup(func() { check(t, os.RemoveAll(dir)) })
	return dir
}

// unpack extracts a .tar.gz into a new directory, which is removed with the test.
func unpack(t testing.TB, path string) string {
	t.Helper()
	dir := shortDir(t)
	packed, err := os.ReadFile(path)
	check(t, err)
	plain, err := gzip.NewReader(bytes.NewReader(packed))
	check(t, err)
	archive := tar.NewReader(plain)
	for {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return dir
		}
		check(t, err)
		if header.Typeflag == tar.TypeXGlobalHeader { // git archive names its commit there.
			continue
		}
		name := filepath.Join(dir, header.Name)
		if header.Typeflag == tar.TypeDir {
			check(t, os.MkdirAll(name, 0o700))
			continue
		}
		file, err := os.OpenFile(name, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
		check(t, err)
		_, err = io.Copy(sparseFile{file}, archive)
		check(t, errors.Join(err, file.Truncate(header.Size), file.Close()))
	}
}

// sparseFile leaves holes in place of zeros. Database files are mostly zeros, and
// the first sync would otherwise write all of them.
type sparseFile struct{ file *os.File }

func (s sparseFile) Write(p []byte) (int, error) {
	if bytes.Count(p, []byte{0}) < len(p) {
		return s.file.Write(p)
	}
	_, err := s.file.Seek(int64(len(p)), io.SeekCurrent)
	return len(p), err
}
