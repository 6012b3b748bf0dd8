package cluster

import (
	"bytes"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"github.com/hashicorp/raft"

	"coffer/node/tools/testenv"
	"coffer/store/boltpage"
)

// pastOf runs random calls on a real raft.db in dir and hands its state to look after each.
func pastOf(t *testing.T, random *rand.Rand, dir string, calls, largest int, look func(files *storage, call int)) {
	t.Helper()
	cfg, err := benchmarkConfig(dir).completeForTest()
	must(t, err)
	files, err := openStorage(cfg, testSnapshots{&stateFile{}}, newFailure(cfg.Fatal), testHooks{})
	must(t, err)
	defer func() { must(t, files.close()) }()
	const elections = 1 << 20
	must(t, files.votes.SetUint64([]byte(keyCurrentTerm), elections))
	term := uint64(2)
	for call := range calls {
		first, last, _ := files.logs.measure()
		switch choice := random.IntN(20); {
		case choice == 0:
			must(t, files.votes.SetUint64([]byte(keyCurrentTerm), elections+uint64(call)))
		case choice < 3 && last > 0: // after a snapshot
			must(t, files.logs.DeleteRange(first, first+random.Uint64N(last-first+1)))
			if _, left, _ := files.logs.measure(); left == 0 {
				term++ // the indexes begin again, and raft never gives two entries one index and term
			}
		case choice < 5 && last > 0: // of another leader
			must(t, files.logs.DeleteRange(last-random.Uint64N(min(last-first+1, 1<<random.IntN(10))), last))
			term++
		default:
			size := random.IntN(1 << random.IntN(1+largest))
			must(t, files.logs.StoreLogs(testLogs(last+1, 1+random.IntN(1<<random.IntN(9)), term, size)))
		}
		look(files, call)
	}
}

func TestNoFileThatWasWrittenIsRefused(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	files, calls := 2, 100
	if os.Getenv("FAULTS") != "" {
		files, calls = 30, 300
	}
	firstSeed := testenv.Seed(t)
	for i := range files {
		seed := firstSeed + uint64(i)
		random := rand.New(rand.NewPCG(seed, 0))
		dir := t.TempDir()
		pastOf(t, random, dir, calls, random.IntN(17), func(files *storage, call int) {
			held, torn, err := inspectFile(filepath.Join(dir, fileName))
			if err != nil || torn {
				t.Fatalf("seed %d, call %d: torn %v, error %v", seed, call, torn, err)
			}
			end, err := readWatermark(dir)
			must(t, err)
			if end.index != held.last() {
				t.Fatalf("seed %d, call %d: the log ends at %d, the mark says %d", seed, call, held.last(), end.index)
			}
			must(t, files.reaches(dir))
			if first, last, _ := files.logs.measure(); held.first != first || held.last() != last {
				t.Fatalf("seed %d, call %d: log from %d to %d, want %d to %d", seed, call, held.first, held.last(), first, last)
			}
		})
	}
}

func TestAPageThatIsFullToItsLastByteIsAccepted(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), fileName)
	bolt, err := openBolt(path)
	must(t, err)
	defer closeBolt(t, bolt)
	for size := 2*4096 - 200; size < 2*4096; size++ { // one of them, with what is around it, fills two pages
		must(t, bolt.StoreLog(&raft.Log{Index: 1, Data: make([]byte, size)}))
		held, _, err := inspectFile(path)
		if err != nil || held.last() != 1 {
			t.Errorf("an entry of %d bytes: log to %d, error %v", size, held.last(), err)
		}
	}
}

// TestT14EveryFlippedBitOfTheTreeIsNoticed flips bits that say where entries are, one at a time. What is accepted must
// end with the entry that the log ends with, so that nothing that raft would replay is missing.
func TestT14EveryFlippedBitOfTheTreeIsNoticed(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	seed := testenv.Seed(t)
	random := rand.New(rand.NewPCG(seed, 0))
	dir, calls, step := t.TempDir(), 20, 32 // one bit in so many, others each time
	if os.Getenv("FAULTS") != "" {
		calls, step = 60, 1
	}
	pastOf(t, random, dir, calls, 9, func(*storage, int) {})
	content, err := os.ReadFile(filepath.Join(dir, fileName))
	must(t, err)
	f, err := openBoltFile(bytes.NewReader(content), int64(len(content)))
	must(t, err)
	want, err := f.log()
	must(t, err)
	mark, err := os.ReadFile(filepath.Join(dir, watermarkName))
	must(t, err)
	content = content[:f.pages*4096]
	flips := 0
	for id := uint64(2); id < f.pages; id++ {
		head := content[id*4096:]
		if f.seen[id/64]&(1<<(id%64)) == 0 || order.Uint64(head) != id {
			continue // free, or the rest of a page
		}
		end := boltpage.HeaderSize + int(order.Uint16(head[10:]))*boltpage.ElementSize
		if id == f.root {
			end = 4096
		}
		for bit := random.IntN(step); bit < end*8; bit += step {
			head[bit/8] ^= 1 << (bit % 8)
			if held, lied := accepts(t, content, mark, want); lied {
				t.Errorf("seed %d: page %d, bit %d: log from %d to %d instead of %d to %d", seed, id, bit, held.first, held.last(), want.first, want.last())
			}
			head[bit/8] ^= 1 << (bit % 8)
			flips++
		}
	}
	if flips == 0 {
		t.Errorf("seed %d: nothing was flipped", seed)
	}
}

// The past of this seed ends with a cut from 502 to 463 entries. One flipped bit in the number of the last leaf then
// named a free leaf that ends with entry 464. bbolt places pages by chance, so every number is tried.
func TestAFlippedPageNumberDoesNotUndoACut(t *testing.T) {
	t.Parallel()
	const seed, calls = 7455484923082807443, 20
	var content, mark []byte
	pastOf(t, rand.New(rand.NewPCG(seed, 0)), t.TempDir(), calls, 9, func(files *storage, call int) {
		if call == calls-1 {
			content, mark = filesOf(t, files)
		}
	})
	f, err := openBoltFile(bytes.NewReader(content), int64(len(content)))
	must(t, err)
	want, err := f.log()
	must(t, err)
	root := order.Uint64(boltpage.Page(content[int64(f.root)*f.pageSize:]).Value([]byte(bucketLog)))
	branch, longer := boltpage.Page(content[int64(root)*f.pageSize:]), 0
	for id := range f.pages {
		order.PutUint64(branch[boltpage.HeaderSize+branch.Count()*boltpage.ElementSize-8:], id)
		held, lied := accepts(t, content, mark, want)
		if lied {
			t.Errorf("with page %d as the last leaf a log to %d was accepted for one to %d", id, held.last(), want.last())
		}
		if held.last() > want.last() {
			longer++
		}
	}
	if longer == 0 {
		t.Error("no free page holds an entry that was cut off: the test proves nothing")
	}
}

// accepts inspects a file; one that passes with another log is opened beside the mark of the true one.
func accepts(t *testing.T, content, mark []byte, want extent) (held extent, lied bool) {
	t.Helper()
	held, _, err := inspect(bytes.NewReader(content), int64(len(content)))
	if err != nil || held.first == want.first && held.last() == want.last() {
		return held, false
	}
	files, err := tryOpenMarked(t, content, mark, max(1, want.first)-1)
	if err != nil {
		return held, false
	}
	must(t, files.close())
	return held, held.last() != want.last()
}

func inspect(file io.ReaderAt, size int64) (held extent, torn bool, err error) {
	f, err := openBoltFile(file, size)
	if err != nil {
		return extent{}, false, err
	}
	held, err = f.log()
	return held, f.torn, err
}

func inspectFile(path string) (held extent, torn bool, err error) {
	file, err := os.Open(path)
	if err != nil {
		return extent{}, false, err
	}
	defer file.Close()
	size, err := file.Seek(0, io.SeekEnd)
	if err != nil {
		return extent{}, false, err
	}
	return inspect(file, size)
}
