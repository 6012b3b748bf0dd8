package store

import (
	"errors"
	"math/bits"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"testing"
)

const mebibyte = 1 << 20

func TestOnWindowsAFileOfAnySizeGetsOneOfBboltsMappings(t *testing.T) {
	for _, c := range []struct{ fileMiB, wantMiB int64 }{
		{1, 64}, {64, 64}, {65, 128}, {128, 128}, {700, 1024}, {1024, 1024}, {1025, 2048}, {2049, 3072}, {5000, 5120},
	} {
		if bits.UintSize == 32 && c.wantMiB > 1024 {
			continue
		}
		got := mappingFor("windows", 64*mebibyte, int(c.fileMiB*mebibyte))
		if int64(got) != c.wantMiB*mebibyte {
			t.Errorf("a file of %d MiB gets a mapping of %d bytes, want %d MiB", c.fileMiB, got, c.wantMiB)
		}
	}
}

func TestOnOtherSystemsAFileGetsRoomToGrow(t *testing.T) {
	for fileMiB, wantMiB := range map[int]int{1: 64, 100: 400} {
		if got := mappingFor("linux", 64*mebibyte, fileMiB*mebibyte); got != wantMiB*mebibyte {
			t.Errorf("a file of %d MiB gets a mapping of %d bytes, want %d MiB", fileMiB, got, wantMiB)
		}
	}
}

// On Windows, bbolt refuses a mapping that is larger than both MaxSize and the file. It chooses the size of the
// mapping in the same way on every system, so this test can check that condition against the real library anywhere.
func TestBboltMapsNoMoreThanTheRoomThatAFileGetsOnWindows(t *testing.T) {
	sizes := []int64{mebibyte, 64 * mebibyte, 64*mebibyte + 4096, 100 * mebibyte}
	if runtime.GOOS == "linux" && bits.UintSize == 64 { // Sparse files take no space there.
		sizes = append(sizes, 1024*mebibyte, 1024*mebibyte+4096, 2500*mebibyte)
	}
	for _, size := range sizes {
		o := Options{Path: filepath.Join(t.TempDir(), "state.db"), Schema: newBank(t).schema, Stamp: []byte("bank")}
		if err := errors.Join(createFile(o), os.Truncate(o.Path, size)); err != nil {
			t.Fatal(err)
		}
		room := mappingFor("windows", 64*mebibyte, int(size))
		for _, mapped := range []int{room, 2 * room} { // remap doubles the mapping
			if got := mappedByBbolt(t, o.Path, mapped); got != mapped {
				t.Errorf("for a file of %d bytes with room for %d, bbolt maps %d bytes", size, mapped, got)
			}
		}
	}
}

// mappedByBbolt opens a file, and reads the size of its mapping from a field that bbolt does not export.
func mappedByBbolt(t *testing.T, path string, asked int) int {
	t.Helper()
	file, err := openWritable(path, asked)
	if err != nil {
		t.Fatal(err)
	}
	mapped := reflect.ValueOf(file.bolt).Elem().FieldByName("datasz").Int()
	if err := file.bolt.Close(); err != nil {
		t.Fatal(err)
	}
	return int(mapped)
}
