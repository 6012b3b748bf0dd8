package store

import (
	"bytes"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"testing"

	"github.com/klauspost/compress/s2"

	"coffer/store/runs"
)

// storedForms counts the blocks and bundles of the diary by their form, and its single rows.
func (d *diary) storedForms() (forms map[journalForm]int, singles int) {
	v := d.Latest()
	defer v.Close()
	forms = map[journalForm]int{}
	cursor := v.base.rows[0].rows.Cursor()
	for key, value := cursor.First(); key != nil; key, value = cursor.Next() {
		if p := packedUnder(key, value); p.rows > 0 {
			forms[p.form]++
		} else {
			singles++
		}
	}
	return forms, singles
}

func TestAJournalTakesTheFormOfItsVersionInFlushesErasuresAndCopies(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		isChained bool
		version   uint32
		flushRows int
		want      journalForm
	}{
		{true, packedVersion - 1, blockRows, plainBlocks},
		{true, packedVersion, blockRows / 2, compressedBlocks},
		{false, packedVersion - 1, blockRows / 2, compressedBundles},
		{false, packedVersion, blockRows / 2, packedBundles},
	} {
		pages := NewRawJournal("diary.pages")
		pages.bucket.chained = c.isChained
		d := openDiaryOf(t, pages, filepath.Join(t.TempDir(), "state.db"), Options{FlushInterval: -1})
		for range 2 * bundleRows / c.flushRows {
			b := d.Begin()
			for range c.flushRows {
				d.pages.Append(b, []byte("the same words on every page"))
			}
			d.pages.Rewrite(b, 0, []byte("erased"))
			b.Merge()
			d.Commit(Applied{Index: d.Published() + 1, Version: c.version})
		}
		for _, file := range []*diary{d, openDiary(t, d.copied(t), Options{})} {
			forms, singles := file.storedForms()
			if singles > 0 || !maps.Equal(forms, map[journalForm]int{c.want: 2 * bundleRows / c.want.unitRows()}) {
				t.Errorf("%+v: the file has the forms %v and %d single rows", c, forms, singles)
			}
			file.close(t)
		}
	}
}

// packedTables names the tables that have a packed run.
func packedTables(db *DB) (names []string) {
	for _, set := range catalogOf(db).Sets {
		if slices.ContainsFunc(set.Runs, func(r runs.Run) bool { return r.Packed }) {
			names = append(names, set.Name.Table)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func TestRunsArePackedFromTheirVersionOnAndRewrittenRowsOnlyInACopy(t *testing.T) {
	t.Parallel()
	a := &archive{atlas: newAtlas(t), notesCount: 600, states: map[uint64]string{}}
	a.scatter()
	a.notes.Scattered(ByKey)
	db := a.open(t, filepath.Join(t.TempDir(), "state.db"), 1<<30)
	defer mustClose(t, db)
	random := newRandom()
	for _, c := range []struct {
		version         uint32
		flushed, copied int
	}{{packedVersion - 1, 0, 0}, {packedVersion, 4, 5}} {
		a.version = c.version
		a.churn(db, random, 400)
		a.note(t, db)
		built := a.open(t, db.copied(t), 1<<30)
		if len(packedTables(db)) != c.flushed || len(packedTables(built)) != c.copied {
			t.Errorf("version %d packs %v, and in a copy %v", c.version, packedTables(db), packedTables(built))
		}
		if !slices.Equal(listExport(t, db), listExport(t, built)) {
			t.Errorf("at version %d the copy has other rows", c.version)
		}
		mustClose(t, built)
	}
}

// exampleUnit is the first key and value of a journal in a form.
func exampleUnit(t testing.TB, journal *bucket, form journalForm) (key, value []byte, rows tail) {
	for i := range form.unitRows() {
		rows.rows = append(rows.rows, journal.seal(journalKey(rows.end()), fmt.Appendf(nil, "the page with the number %d", i)))
	}
	key, value, _ = rows.front(form)
	if packedUnder(key, value).form != form || soundRows(journal, key, value) != len(rows.rows) {
		t.Fatalf("the example is no sound one of form %d", form)
	}
	return key, value, rows
}

func TestNoFlippedBitOfAPackedJournalGivesAnotherRow(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	journal := newBucket("diary.pages", journalBucket)
	for _, form := range []journalForm{compressedBlocks, packedBundles} {
		key, value, want := exampleUnit(t, journal, form)
		for bit := range 8 * len(value) {
			value[bit/8] ^= 1 << (bit % 8)
			place := 0
			for key, sealed := range Unpack(key, value) {
				if journal.verify(nil, key, sealed) == nil && !bytes.Equal(sealed, want.rows[place]) {
					t.Fatalf("form %d: bit %d changes row %d", form, bit, place)
				}
				place++
			}
			value[bit/8] ^= 1 << (bit % 8)
		}
	}
}

func TestTheLargestBlockOfRandomBytesIsCompressedWithoutLoss(t *testing.T) {
	t.Parallel()
	var rows [blockRows][]byte
	random := newRandom()
	for range sectionLimit - blockHeader {
		rows[0] = append(rows[0], byte(random.Uint32()))
	}
	if p := packedUnder(blockKey(0), compressBlock(&rows)); !bytes.Equal(p.row(0), rows[0]) {
		t.Error("the row has changed")
	}
}

func FuzzPackedJournal(f *testing.F) {
	journal := newBucket("diary.pages", journalBucket)
	for _, form := range []journalForm{compressedBlocks, packedBundles} {
		_, value, _ := exampleUnit(f, journal, form)
		f.Add(value[len(packedMark):])
	}
	f.Add(appendSized(nil, s2.Encode(nil, make([]byte, sectionLimit+1)))) //nolint:staticcheck // S2 is the stored format.
	f.Fuzz(func(t *testing.T, stored []byte) {
		for _, key := range [][]byte{blockKey(0), bundleKey(0)} {
			p := packedUnder(key, append([]byte(packedMark), stored...))
			for sequence := range p.rows {
				row := p.row(sequence)
				if row == nil || len(p.section) > sectionLimit || len(row) > max(len(p.section), len(stored)) {
					t.Fatalf("row %d has %d bytes, and its section %d", sequence, len(row), len(p.section))
				}
			}
		}
	})
}
