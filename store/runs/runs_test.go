package runs

import (
	"fmt"
	"math/rand/v2"
	"os"
	"testing"

	"coffer/node/tools/testenv"
)

// repeats is how often a random test runs: a hundred times as often with FAULTS.
func repeats(quick int) int {
	if os.Getenv("FAULTS") != "" {
		return 100 * quick
	}
	return quick
}

func TestRunsReadLikeAMap(t *testing.T) {
	t.Parallel()
	seed := testenv.Seed(t)
	stepsInMerges := 0
	for round := range uint64(repeats(8)) {
		random := rand.New(rand.NewPCG(seed, round))
		b := newTable(Form{Filtered: round%4 != 3, Seed: packedForm.Seed})
		keys := []int{20_000, 40, 3_000, 12_000}[round%4]
		b.flushRandom(random, keys/4, keys)
		for step := range 100 {
			b.form.Packed = round%8 >= 4 && step >= 10
			b.flushRandom(random, random.IntN(2<<(5+random.IntN(6))), keys)
			deleteSome(b, random, keys)
			if b.isMerging() {
				stepsInMerges++
			}
			if b.isMerging() || step%16 == 15 {
				b.compareLookups(t, keys/4)
				b.compareScans(t, []string{"", keyOf(random.IntN(keys)), "~"}[random.IntN(3)])
				b.catalog.Check(b.file)
			}
		}
	}
	t.Logf("%d steps were in the middle of a merge", stepsInMerges)
}

// deleteSome prefers the keys at which parts end, since those move bounds.
func deleteSome(b *table, random *rand.Rand, keys int) {
	for range random.IntN(20) {
		b.delete(keyOf(random.IntN(keys)))
	}
	bounds := b.bounds()
	for range min(len(bounds), random.IntN(20)) {
		b.delete(bounds[random.IntN(len(bounds))])
	}
}

// mergingTable has a merge under way, and each key in several runs.
func mergingTable(t testing.TB, form Form, keys int) *table {
	random := rand.New(rand.NewPCG(1, 1))
	b := newTable(form)
	for range 3 {
		b.flushRandom(random, keys, keys)
	}
	for range 100 {
		b.flushRandom(random, keys/12, keys)
		if b.isMerging() {
			return b
		}
	}
	t.Fatal("no merge is under way")
	return nil
}

func TestADeletedKeyIsNowhereInTheFile(t *testing.T) {
	t.Parallel()
	const keys = 9000
	for _, form := range allForms {
		b := mergingTable(t, form, keys)
		doomed := b.bounds()
		for _, run := range b.set().Runs {
			if first := seek(b.file, []Run{run}, nil); first.Key != nil { // In a packed run that is a template.
				doomed = append(doomed, string(first.Key))
			}
		}
		for _, key := range doomed {
			b.delete(key)
			if b.file.holds([]byte(key)) {
				t.Fatalf("the file still holds %s", key)
			}
		}
		b.catalog.Check(b.file)
		b.compareLookups(t, keys)
	}
}

func TestRunsWhoseRowsAreAllDeletedAreMergedAway(t *testing.T) {
	t.Parallel()
	deleteAllAndMerge(t, plainForm)
	deleteAllAndMerge(t, packedForm)
}

func deleteAllAndMerge(t *testing.T, form Form) {
	const keys = 9000
	b := mergingTable(t, form, keys)
	for number := range keys {
		b.delete(keyOf(number))
	}
	b.catalog.Check(b.file)
	b.compareScans(t, keyOf(0))
	for number := range 4 {
		b.flush(map[string]string{keyOf(number): "again"})
	}
	b.catalog.Check(b.file)
	b.compareLookups(t, keys)
	if got := len(b.set().Runs); got >= minInputs {
		t.Errorf("%d runs are left", got)
	}
}

func TestExpiredRunsAreSweptInSteps(t *testing.T) {
	t.Parallel()
	b := mergingTable(t, plainForm, 9000)
	kept := Name{Table: tableName.Table, Partition: 1}
	b.catalog.Append(b.file, kept, plainForm, sorted(map[string]string{"key": "value"}))
	b.catalog.Expire("another table", 2)
	b.catalog.Expire(tableName.Table, 1)
	if b.set() != nil || b.catalog.Find(kept) == nil {
		t.Fatalf("the sets are %+v", b.catalog.Sets)
	}
	for len(b.catalog.Expired) > 0 {
		before := b.file.values.Len()
		b.catalog.Sweep(b.file, 10)
		if deleted := before - b.file.values.Len(); deleted > 10 {
			t.Fatalf("one step has deleted %d parts", deleted)
		}
		b.catalog.Check(b.file)
	}
	if got := b.file.values.Len(); got != 4 {
		t.Errorf("%d parts are left, want a block, a filter and their two ends", got)
	}
}

// These bounds are what keeps a full table as fast as an empty one.
func TestRunsStayFewAndNoFlushWritesMuch(t *testing.T) {
	t.Parallel()
	const flushes, rowsEach, rowSize = 300, 1000, 118
	for name, keyCount := range map[string]int{"new keys": 1 << 40, "the same keys again": 20_000} {
		random := rand.New(rand.NewPCG(2, 2))
		b := newTable(plainForm)
		maxRuns := 0
		for range flushes {
			rows := map[string]string{}
			for range rowsEach {
				rows[keyOf(random.IntN(keyCount))] = fmt.Sprintf("%096d", 0)
			}
			before := b.file.written
			b.flush(rows)
			if got := float64(b.file.written-before) / (rowsEach * rowSize); got > 10 {
				t.Fatalf("%s: a flush wrote %.1f times its rows", name, got)
			}
			maxRuns = max(maxRuns, len(b.set().Runs))
		}
		rewrites := float64(b.file.written) / (flushes * rowsEach * rowSize)
		copies := float64(b.set().Rows()) / float64(len(b.rows))
		t.Logf("%s: at most %d runs, each byte written %.1f times, %.1f copies of a row", name, maxRuns, rewrites, copies)
		if maxRuns > 20 || rewrites > 6 || copies > 4.5 {
			t.Errorf("%s: that is too much", name)
		}
	}
}

func TestAFilterPassesFewAbsentKeys(t *testing.T) {
	t.Parallel()
	var hashes []uint64
	for number := range filterKeys {
		hashes = append(hashes, hashOf([]byte(keyOf(number))))
	}
	var filters series
	f := filters.filterOf(&part{payload: appendFilter(nil, 7, hashes)})
	const absent = 100_000
	passed := 0
	for number := range absent {
		hash := hashOf([]byte(keyOf(filterKeys + number)))
		if filters.passes(f.lineFor(hash), hash) {
			passed++
		}
	}
	if passed > absent*3/1000 {
		t.Errorf("%d of %d absent keys pass", passed, absent)
	}
}

// A file outlives the program that wrote it, so neither the hash nor the layout may ever change.
func TestTheFormatStaysTheSame(t *testing.T) {
	t.Parallel()
	b := newTable(plainForm)
	b.catalog.Append(b.file, tableName, b.form, sorted(map[string]string{"ann": "1", "bob": "22"}))
	var got string
	b.file.values.Scan(func(key string, value []byte) bool {
		got += fmt.Sprintf("%x = %x\n", key, value[:len(value)-ChecksumSize])
		return true
	})
	const want = `00000000000000016600626f62 = 0000aeb701dabbb96f87000000000000000000000820001000000000000000000000004000000000000022040000040040000000012000000800108000000000000000808000633cb457
00000000000000016601 = 0003626f62bce63ffa
00000000000000017200626f62 = 00005ca51fcd0003616e6e310003626f623232000000060002
00000000000000017201 = 0003626f62d381e099
`
	if got != want {
		t.Errorf("the file has\n%s", got)
	}
}
