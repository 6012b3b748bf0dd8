package fsmtest

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"iter"
	"os"
	"path/filepath"
	"testing"

	"go.etcd.io/bbolt"

	"coffer/store"
)

// Dump lists every row of the state file after a flush: bucket, key and stored
// value in hexadecimal, in order. Equal states have equal dumps.
func (m *Machine) Dump() []string {
	m.Helper()
	if err := m.db.Flush(); err != nil {
		m.Fatal(err)
	}
	return m.fileRows(copyFile(m, m.file(), filepath.Join(m.TempDir(), "copy.db"))) // an open file is locked
}

// fileRows reads a file that no store has open. It lists the rows of sorted runs with those of their tables.
func (m *Machine) fileRows(path string) (rows []string) {
	m.Helper()
	meta, partitioned, err := fileLayout(path)
	if err != nil {
		m.Fatal(err)
	}
	err = m.exportFile(path, func(r store.Row) error {
		if r.Bucket >= metaBucket {
			rows = append(rows, meta...)
			meta = nil
		}
		switch {
		case r.Bucket == metaBucket: // It is among those of the layout.
		case partitioned[r.Bucket]:
			rows = append(rows, fmt.Sprintf("%s/%x %x = %x", r.Bucket, r.Key[:8], r.Key[8:], r.Sealed))
		default:
			rows = append(rows, fmt.Sprintf("%s %x = %x", r.Bucket, r.Key, r.Sealed))
		}
		return nil
	})
	if err != nil {
		m.Fatal(err)
	}
	return append(rows, meta...)
}

const metaBucket = "store.meta"

// fileLayout returns the meta rows of a file but for its runs and its sums, and the buckets that have partitions.
func fileLayout(path string) (meta []string, partitioned map[string]bool, err error) {
	file, err := bbolt.Open(path, 0o600, &bbolt.Options{ReadOnly: true})
	if err != nil {
		return nil, nil, err
	}
	partitioned = map[string]bool{}
	err = file.View(func(tx *bbolt.Tx) error {
		for key, value := range pairs(tx.Bucket([]byte(metaBucket))) {
			if string(key) != "runs" && string(key) != "sums" {
				meta = append(meta, fmt.Sprintf("%s %x = %x", metaBucket, key, value))
			}
		}
		return tx.ForEach(func(name []byte, b *bbolt.Bucket) error {
			first, value := b.Cursor().First()
			partitioned[string(name)] = first != nil && value == nil
			return nil
		})
	})
	return meta, partitioned, errors.Join(err, file.Close())
}

func pairs(b *bbolt.Bucket) iter.Seq2[[]byte, []byte] {
	return func(yield func(key, value []byte) bool) {
		cursor := b.Cursor()
		for key, value := cursor.First(); key != nil && yield(key, value); {
			key, value = cursor.Next()
		}
	}
}

func (m *Machine) exportFile(path string, visit func(store.Row) error) (err error) {
	db, err := store.Inspect(store.Options{Path: path, Schema: m.schema, Stamp: []byte("test")})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	e, err := db.Export()
	if err != nil {
		return err
	}
	defer e.Close()
	return e.Rows(visit)
}

func (m *Machine) file() string { return filepath.Join(m.dir, "state.db") }

func copyFile(m *Machine, from, to string) string {
	m.Helper()
	in, err := os.Open(from)
	if err != nil {
		m.Fatal(err)
	}
	defer func() { _ = in.Close() }()
	out, err := os.Create(to)
	if err != nil {
		m.Fatal(err)
	}
	if _, err := io.Copy(out, in); err != nil {
		m.Fatal(err)
	}
	if err := out.Close(); err != nil {
		m.Fatal(err)
	}
	return to
}

// FirstDifference tells where two dumps part, or "" when they are equal.
func FirstDifference(got, want []string) string {
	for i := range min(len(got), len(want)) {
		if got[i] != want[i] {
			return fmt.Sprintf("row %d is %s, want %s", i, got[i], want[i])
		}
	}
	if len(got) != len(want) {
		return fmt.Sprintf("%d rows, want %d", len(got), len(want))
	}
	return ""
}

// Copy starts another machine on a copy of the state, for a test that damages it.
func (m *Machine) Copy(t testing.TB) *Machine {
	t.Helper()
	if err := m.db.Flush(); err != nil {
		t.Fatal(err)
	}
	second := &Machine{TB: t, options: m.options, dir: t.TempDir()}
	second.options.Unchecked = true
	copyFile(second, m.file(), second.file())
	second.open()
	t.Cleanup(second.finish)
	return second
}

// Edit flushes and closes the store, changes the file and opens it again
// without replaying anything, as if the disk had changed by itself. The edit finds each row under its own key.
func (m *Machine) Edit(edit func(tx *bbolt.Tx) error) {
	m.Helper()
	if err := m.db.Close(); err != nil {
		m.Fatal(err)
	}
	file, err := bbolt.Open(m.file(), 0o600, nil)
	if err != nil {
		m.Fatal(err)
	}
	if err := errors.Join(file.Update(UnpackBlocks), file.Update(edit)); err != nil {
		m.Fatal(err)
	}
	if err := file.Close(); err != nil {
		m.Fatal(err)
	}
	m.open()
}

// UnpackBlocks stores the rows of journals one by one, for an edit of the file.
func UnpackBlocks(tx *bbolt.Tx) error {
	return tx.ForEach(func(_ []byte, b *bbolt.Bucket) error {
		var stored [][2][]byte
		err := b.ForEach(func(key, value []byte) error {
			stored = append(stored, [2][]byte{key, value})
			return nil
		})
		for _, pair := range stored {
			for key, sealed := range store.Unpack(pair[0], pair[1]) {
				if !bytes.Equal(key, pair[0]) {
					err = errors.Join(err, b.Delete(pair[0]), b.Put(key, bytes.Clone(sealed)))
				}
			}
		}
		return err
	})
}

// Rot flips a bit of every place in the file that holds these bytes, under the
// open store, as a disk that forgets.
func (m *Machine) Rot(stored []byte) {
	m.Helper()
	m.Reopen(true)
	m.isRotten.Store(true)
	content, err := os.ReadFile(m.file())
	if err != nil {
		m.Fatal(err)
	}
	file, err := os.OpenFile(m.file(), os.O_WRONLY, 0)
	if err != nil {
		m.Fatal(err)
	}
	found := 0
	for at := 0; ; found++ {
		next := bytes.Index(content[at:], stored)
		if next < 0 {
			break
		}
		at += next
		if _, err := file.WriteAt([]byte{content[at] ^ 1}, int64(at)); err != nil {
			m.Fatal(err)
		}
		at++
	}
	if err := file.Close(); err != nil {
		m.Fatal(err)
	}
	if found == 0 {
		m.Fatalf("the file does not hold %x", stored)
	}
}

// SealRow is a value as the store keeps it: with the checksum of its bucket,
// key and value behind it.
func SealRow(bucket string, key, value []byte) []byte {
	covered := append(append(append([]byte(bucket), 0), key...), value...)
	return binary.BigEndian.AppendUint32(append([]byte(nil), value...), crc32.Checksum(covered, crc32.MakeTable(crc32.Castagnoli)))
}
