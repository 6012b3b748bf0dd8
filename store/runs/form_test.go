package runs

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
)

func isPlain(r Run) bool { return !r.Packed }

func TestPackingBeginsInTheMiddleOfAMergeAndReachesEveryRun(t *testing.T) {
	t.Parallel()
	const keys = 9000
	random := rand.New(rand.NewPCG(3, 3))
	b := mergingTable(t, plainForm, keys)
	b.form = packedForm
	for step := 0; slices.ContainsFunc(b.set().Runs, isPlain); step++ {
		if step == 100 {
			t.Fatalf("the runs are %+v", b.set().Runs)
		}
		b.flushRandom(random, keys/8, keys)
		deleteSome(b, random, keys)
		if b.isMerging() {
			b.compareLookups(t, keys)
			b.catalog.Check(b.file)
		}
	}
	b.compareScans(t, keyOf(0))
}

func TestAMergeKeepsPackedRowsPacked(t *testing.T) {
	t.Parallel()
	b := newTable(packedForm)
	for number := range minInputs {
		b.flush(map[string]string{keyOf(number): "value"})
		b.form = plainForm
	}
	if runs := b.set().Runs; len(runs) != 1 || !runs[0].Packed {
		t.Errorf("the runs are %+v", runs)
	}
	b.compareLookups(t, minInputs)
}

// A read computes the checksum anew, so a bad row would look sound ever after.
func TestARowWithAWrongChecksumIsNeverPacked(t *testing.T) {
	t.Parallel()
	for name, first := range map[string]Form{"in a flush": packedForm, "in a merge": plainForm} {
		for _, value := range []string{"", sealed("another key", "value")} {
			b := newTable(packedForm)
			err := damageOf(func() {
				b.catalog.Append(b.file, tableName, first, sorted(map[string]string{"key": value}))
				for number := range minInputs {
					b.flush(map[string]string{keyOf(number): "value"})
				}
			})
			if !errors.Is(err, errRowChecksum) {
				t.Errorf("%s: got %v", name, err)
			}
		}
	}
}

func TestPackedKeysThatBeginWithEachOtherStayApart(t *testing.T) {
	t.Parallel()
	b := newTable(Form{Packed: true, Seed: packedForm.Seed})
	b.flush(map[string]string{"a": "bcd", "ab": "cd", "abcd": "", "b": "\x00"})
	for _, key := range []string{"", "a", "a\x00", "ab", "abc", "abcd", "abcde", "b", "b\x00"} {
		if got, _ := NewReader(b.file, b.set()).Get([]byte(key)); string(got) != b.rows[key] {
			t.Errorf("%q has %q", key, got)
		}
		b.compareScans(t, key)
	}
}

func TestPackedBlocksFillTheirPages(t *testing.T) {
	t.Parallel()
	b := newTable(Form{Packed: true, Seed: packedForm.Seed})
	rows := map[string]string{}
	for number := range 10_000 {
		rows[keyOf(number)] = fmt.Sprint("the row of ", keyOf(number))
	}
	b.flush(rows)
	keys, values := b.file.values.KeyValues()
	for i := range len(keys) - 2 { // The last block and the end have what is left.
		if size := len(keys[i]) + len(values[i]); size > blockSize || size < blockSize-64 {
			t.Errorf("block %d has %d bytes", i, size)
		}
	}
	if each := len(keys) * blockSize / len(rows); each > 10 {
		t.Errorf("a row with 8 random bytes takes %d", each)
	}
}

// watchedFile notes which filters are read.
type watchedFile struct {
	File
	filters map[string]bool
}

func (f watchedFile) Peek(key []byte) (found, value []byte) {
	found, value = f.File.Peek(key)
	f.filters[string(found)] = true
	return found, value
}

// Each flush begins a new Reader. If that read all filters early, a posting would cost more as history grows.
func TestAReaderTouchesNoMoreFiltersOfARunThanItHasLookups(t *testing.T) {
	t.Parallel()
	const filters = 12
	b := newTable(packedForm)
	rows := map[string]string{}
	for number := range filters * filterKeys {
		rows[keyOf(number)] = ""
	}
	b.flush(rows)
	file := watchedFile{File: b.file, filters: map[string]bool{}}
	reader := NewReader(file, b.set())
	for lookups := 1; lookups < 2*filters; lookups++ {
		reader.Get([]byte(keyOf(-lookups)))
		if len(file.filters) > lookups {
			t.Fatalf("%d lookups have touched %d filters", lookups, len(file.filters))
		}
	}
}

// The payload passes its checksum here, so only the decoder stands between it and a crash.
func FuzzPackedBlock(f *testing.F) {
	sound := newTable(packedForm)
	sound.flush(map[string]string{"ann": "1", "bob": "2", "carl": "33"})
	run := sound.set().Runs[0]
	f.Add(run.blocksIn(sound.file).find(nil).payload)
	f.Fuzz(func(t *testing.T, payload []byte) {
		err := damageOf(func() {
			b := run.blockOf(sound.file, part{payload: payload})
			b.search([]byte("bob"))
			for i := range b.count {
				if key, value, _ := b.row(i, nil); len(key)+len(value) > len(payload) {
					t.Fatalf("row %d is larger than its block", i)
				}
			}
		})
		if err != nil && !errors.Is(err, errBlock) {
			t.Fatal(err)
		}
	})
}

func TestACursorKeepsThePackedBlockThatPassedItsChecksum(t *testing.T) {
	t.Parallel()
	b := newTable(packedForm)
	b.flushRandom(rand.New(rand.NewPCG(1, 0)), 5, 1000)
	cursor := NewReader(b.file, b.set()).Seek(nil)
	clear(b.set().Runs[0].blocksIn(b.file).find(nil).payload)
	b.compareCursor(t, cursor, slices.Sorted(maps.Keys(b.rows)))
}
