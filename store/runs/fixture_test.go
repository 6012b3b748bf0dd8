package runs

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"iter"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/tidwall/btree"
)

// memoryFile is a WritableFile that keeps a checksum behind each value, as the store does.
type memoryFile struct {
	values  btree.Map[string, []byte]
	written int64
}

// damage is the panic of a memoryFile.
type damage struct{ error }

func checksumOf(key, value []byte) uint32 {
	return crc32.Update(crc32.ChecksumIEEE(key), crc32.IEEETable, value)
}

func (f *memoryFile) ceiling(key []byte) (found, sealed []byte) {
	f.values.Ascend(string(key), func(k string, v []byte) bool {
		found, sealed = []byte(k), v
		return false
	})
	return found, sealed
}

func (f *memoryFile) Peek(key []byte) (found, value []byte) {
	found, sealed := f.ceiling(key)
	return found, sealed[:max(0, len(sealed)-ChecksumSize)]
}

func (f *memoryFile) Seek(key []byte) (found, value []byte) {
	found, sealed := f.ceiling(key)
	if found == nil {
		return nil, nil
	}
	split := len(sealed) - ChecksumSize
	if split < 0 || binary.BigEndian.Uint32(sealed[split:]) != checksumOf(found, sealed[:split]) {
		f.Damaged(found, errors.New("wrong checksum"))
	}
	return found, sealed[:split]
}

func (f *memoryFile) Damaged(key []byte, err error) { panic(damage{fmt.Errorf("%x: %w", key, err)}) }

func (f *memoryFile) Put(key, value []byte) {
	f.written += int64(len(key) + len(value))
	f.values.Set(string(key), binary.BigEndian.AppendUint32(value, checksumOf(key, value)))
}

func (f *memoryFile) Delete(key []byte) { f.values.Delete(string(key)) }

// holds reports whether some bytes are anywhere in the file.
func (f *memoryFile) holds(text []byte) (found bool) {
	f.values.Scan(func(key string, value []byte) bool {
		found = bytes.Contains([]byte(key), text) || bytes.Contains(value, text)
		return !found
	})
	return found
}

// damageOf returns the damage that a function meets, or nil.
func damageOf(read func()) (err error) {
	defer func() {
		switch fault := recover().(type) {
		case nil:
		case damage:
			err = fault.error
		default:
			panic(fault)
		}
	}()
	read()
	return nil
}

var tableName = Name{Table: "table"}

// table is one set beside the plain map that it must equal.
type table struct {
	file    *memoryFile
	catalog Catalog
	form    Form
	rows    map[string]string
}

var (
	plainForm  = Form{Filtered: true}
	packedForm = Form{Filtered: true, Packed: true, Seed: 7}
	allForms   = []Form{plainForm, packedForm, {}, {Packed: true, Seed: packedForm.Seed}}
)

// sealed is a value with the checksum that a packed run expects.
func sealed(key, value string) string {
	sum := crc32.Update(packedForm.Seed, castagnoli, []byte(key+value))
	return string(binary.BigEndian.AppendUint32([]byte(value), sum))
}

func newTable(form Form) *table {
	return &table{file: new(memoryFile), form: form, rows: map[string]string{}}
}

// keyOf returns one of many keys, none of which contains another.
func keyOf(number int) string {
	return fmt.Sprintf("<%016x>", hashOf(binary.BigEndian.AppendUint64(nil, uint64(number))))
}

func sorted(rows map[string]string) iter.Seq2[[]byte, []byte] {
	return func(yield func(key, value []byte) bool) {
		for _, key := range slices.Sorted(maps.Keys(rows)) {
			if !yield([]byte(key), []byte(rows[key])) {
				return
			}
		}
	}
}

func (b *table) flush(rows map[string]string) {
	for key, value := range rows {
		rows[key] = sealed(key, value)
	}
	maps.Copy(b.rows, rows)
	b.catalog.Append(b.file, tableName, b.form, sorted(rows))
}

// flushRandom writes up to so many rows under keys of a range. A few of them are larger than a block.
func (b *table) flushRandom(random *rand.Rand, count, keys int) {
	rows := map[string]string{}
	for range count {
		size := 1 + random.IntN(60)
		if random.IntN(2000) == 0 {
			size = random.IntN(70_000)
		}
		rows[keyOf(random.IntN(keys))] = fmt.Sprintf("%0*d", size, random.Uint32())
	}
	b.flush(rows)
}

func (b *table) set() *Set { return b.catalog.Find(tableName) }

func (b *table) delete(key string) {
	delete(b.rows, key)
	b.set().Delete(b.file, []byte(key))
}

func (b *table) isMerging() bool {
	return slices.ContainsFunc(b.set().Runs, func(r Run) bool { return r.Inputs > 0 && r.Rows > 0 })
}

// compareLookups asks for all keys of a range.
func (b *table) compareLookups(t testing.TB, keys int) {
	t.Helper()
	reader := NewReader(b.file, b.set())
	for number := range keys {
		key := keyOf(number)
		got, found := reader.Get([]byte(key))
		want, exists := b.rows[key]
		if found != exists || string(got) != want {
			t.Fatalf("%s: got %.40q (%t), want %.40q (%t)", key, got, found, want, exists)
		}
	}
}

// compareScans reads everything on both sides of a key.
func (b *table) compareScans(t testing.TB, middle string) {
	t.Helper()
	reader := NewReader(b.file, b.set())
	keys := slices.Sorted(maps.Keys(b.rows))
	at, _ := slices.BinarySearch(keys, middle)
	b.compareCursor(t, reader.Seek([]byte(middle)), keys[at:])
	slices.Reverse(keys[:at])
	b.compareCursor(t, reader.SeekBefore([]byte(middle)), keys[:at])
}

func (b *table) compareCursor(t testing.TB, c *Cursor, keys []string) {
	t.Helper()
	for _, key := range keys {
		if string(c.Key) != key || string(c.Value) != b.rows[key] {
			t.Fatalf("a scan has %q = %.40q, want %q = %.40q", c.Key, c.Value, key, b.rows[key])
		}
		c.Next()
	}
	if c.Key != nil {
		t.Fatalf("a scan goes on with %q", c.Key)
	}
}

// bounds lists the keys at which parts end.
func (b *table) bounds() (keys []string) {
	for _, stored := range b.file.values.Keys() {
		if stored[prefixSize] == keyMark {
			keys = append(keys, stored[prefixSize+1:])
		}
	}
	return keys
}
