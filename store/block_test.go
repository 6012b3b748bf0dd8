package store

import (
	"bytes"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"path/filepath"
	"testing"
	"time"

	"coffer/node/tools/testenv"
)

// Flushes of any length mix blocks with single rows; rewrites meet both, in memory and in the file.
func TestAJournalReadsTheSameInBlocksAndSingly(t *testing.T) {
	seed := testenv.Seed(t)
	random := rand.New(rand.NewPCG(seed, 1))
	path := filepath.Join(t.TempDir(), "state.db")
	var want [][]byte
	for _, count := range []int{1, 30, 1, 32, 33, 200, 0, 5, 400, 64} {
		d := openDiary(t, path, Options{FlushInterval: time.Hour, Logger: slog.New(slog.DiscardHandler), verifyLimit: -1})
		b := d.Begin()
		for range count {
			row := fmt.Appendf(nil, "%*d", random.IntN(600), len(want))
			if len(want) == 200 {
				row = bytes.Repeat([]byte("too large for a block"), 4000)
			}
			want = append(want, row)
			d.pages.Append(b, row)
		}
		for range 10 {
			at := random.IntN(len(want))
			want[at] = want[at][len(want[at])/2:]
			d.pages.Rewrite(b, uint64(at), want[at])
		}
		b.Merge()
		d.Commit(Applied{Index: d.Published() + 1})
		if err := d.Flush(); err != nil {
			t.Fatal(err)
		}
		d.holds(t, want, random.Uint64N(uint64(len(want))))
		d.close(t)
	}
}

// holds compares the pages one by one, and in a scan from a number on.
func (d *diary) holds(t *testing.T, want [][]byte, from uint64) {
	t.Helper()
	v := d.Latest()
	defer v.Close()
	for number, row := range want {
		if got := d.pages.Get(v, uint64(number)); !bytes.Equal(got, row) {
			t.Fatalf("row %d is %.50q", number, got)
		}
	}
	for number, row := range d.pages.Scan(v, from, 1<<40) {
		if number != from || row.Err != nil || !bytes.Equal(row.Bytes, want[number]) {
			t.Fatalf("in place of row %d comes row %d: %.50q, %v", from, number, row.Bytes, row.Err)
		}
		from++
	}
	v.Check(func(p Problem) { t.Error(p) }, func(Checked) {})
	if keys := v.base.rows[0].rows.Stats().KeyN; from != uint64(len(want)) || len(want) > 500 && keys > len(want)/2 {
		t.Fatalf("the scan ends at %d of %d rows, which have %d keys", from, len(want), keys)
	}
}

// exampleBlock is the key and the value of the third block of a journal.
func exampleBlock(journal *bucket) (key, value []byte) {
	rows := tail{first: 2 * blockRows}
	for i := range blockRows {
		rows.rows = append(rows.rows, journal.appendSealed(nil, journalKey(rows.end()), make([]byte, i%3)))
	}
	key, value, _ = rows.front(plainBlocks)
	return key, value
}

func soundRows(journal *bucket, key, value []byte) (count int) {
	for key, sealed := range Unpack(key, value) {
		if journal.verify(nil, key, sealed) == nil {
			count++
		}
	}
	return count
}

func TestEveryFlippedBitOfABlockIsNoticed(t *testing.T) {
	journal := newBucket("diary.pages", journalBucket)
	key, value := exampleBlock(journal)
	if soundRows(journal, key, value) != blockRows || soundRows(journal, key, append(value, 0)) != 0 {
		t.Fatal("a block is not sound at exactly its length")
	}
	for _, part := range [][]byte{key, value} {
		for bit := range 8 * len(part) {
			part[bit/8] ^= 1 << (bit % 8)
			if soundRows(journal, key, value) == blockRows {
				t.Errorf("bit %d of %d bytes is not noticed", bit, len(part))
			}
			part[bit/8] ^= 1 << (bit % 8)
		}
	}
}

func FuzzBlock(f *testing.F) {
	journal := newBucket("diary.pages", journalBucket)
	key, value := exampleBlock(journal)
	f.Add(key, value)
	f.Fuzz(func(t *testing.T, key, value []byte) {
		if soundRows(journal, key, value) < blockRows || packedUnder(key, value).form != plainBlocks {
			return
		}
		var rows [][]byte
		for _, sealed := range Unpack(key, value) {
			rows = append(rows, sealed)
		}
		if again := pack((*[blockRows][]byte)(rows)); !bytes.Equal(again, value) {
			t.Fatalf("the rows of %x are packed as %x", value, again)
		}
	})
}
