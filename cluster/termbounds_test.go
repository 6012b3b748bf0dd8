package cluster

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"coffer/store/boltpage"
)

// leavesOf returns the leaves of the log in a raft.db by their first entry. They share their bytes with content.
func leavesOf(t *testing.T, content []byte) map[string]boltpage.Page {
	t.Helper()
	f, err := openBoltFile(bytes.NewReader(content), int64(len(content)))
	must(t, err)
	leaves, previous := map[string]boltpage.Page{}, uint64(0)
	must(t, f.tree(f.root, nil, nil, 0, func(bucket item) error {
		return f.bucket(bucket, func(entry item) error {
			if root, _ := boltpage.Bucket(bucket.value); root == 0 || string(bucket.key) != bucketLog {
				return nil
			}
			level := maxTreeDepth
			for boltpage.Page(f.heads[level]).Kind() != boltpage.Leaf {
				level++
			}
			if leaf := boltpage.Page(f.heads[level]); leaf.ID() != previous {
				leaves[string(entry.key)], previous = content[int64(leaf.ID())*f.pageSize:][:len(leaf)], leaf.ID()
			}
			return nil
		})
	}))
	return leaves
}

// filesOf returns raft.db, without its room to grow, and the watermark as they are now.
func filesOf(t *testing.T, files *storage) (content, mark []byte) {
	t.Helper()
	path := files.logs.watermark.file.Name()
	mark, err := os.ReadFile(path)
	must(t, err)
	content, err = os.ReadFile(filepath.Join(filepath.Dir(path), fileName))
	must(t, err)
	f, err := openBoltFile(bytes.NewReader(content), int64(len(content)))
	must(t, err)
	return content[:int64(f.pages)*f.pageSize], mark
}

// logOfTermTwo opens a log from entry 21 to 194, on a node that may store entries of any later term.
func logOfTermTwo(t *testing.T) *storage {
	t.Helper()
	content, mark := markedLog(t)
	files, err := tryOpenMarked(t, content, mark, 30)
	must(t, err)
	t.Cleanup(func() { must(t, files.close()) })
	must(t, files.votes.SetUint64([]byte(keyCurrentTerm), 1000))
	return files
}

func TestALeafThatWasCutOffDoesNotReturnToTheMiddleOfTheLog(t *testing.T) {
	t.Parallel()
	for name, terms := range map[string]struct{ cutOff, instead uint64 }{
		"a later term replaced its entries":    {2, 3},
		"an earlier term replaced its entries": {3, 2},
	} {
		t.Run(name, func(t *testing.T) {
			files := logOfTermTwo(t)
			must(t, files.logs.StoreLogs(testLogs(195, 30, terms.cutOff, 300)))
			before, _ := filesOf(t, files)
			must(t, files.logs.DeleteRange(195, 224))
			must(t, files.logs.StoreLogs(testLogs(195, 4, terms.instead, 300)))
			must(t, files.logs.StoreLogs(testLogs(199, 26, 4, 300)))
			must(t, files.votes.SetUint64([]byte(keyCurrentTerm), 1001)) // the checksum of this commit covers no leaf
			content, mark := filesOf(t, files)

			old, tried := leavesOf(t, before), 0
			for first, leaf := range leavesOf(t, content) {
				stale, sound := old[first], bytes.Clone(leaf)
				if len(stale) != len(leaf) || stale.Count() != leaf.Count() || bytes.Equal(stale[8:], leaf[8:]) {
					continue
				}
				copy(leaf[8:], stale[8:]) // all but the number of the page
				var refusal *Refused
				if _, err := tryOpenMarked(t, content, mark, 30); !errors.As(err, &refusal) {
					t.Errorf("with the old leaf that begins at entry %x: error %v, want a refusal", first, err)
				}
				copy(leaf, sound)
				tried++
			}
			if tried < 3 {
				t.Errorf("%d old leaves fit into the log: the test proves too little", tried)
			}
		})
	}
}

func TestTheNewestChangesOfTermOutliveCutsAndRestarts(t *testing.T) {
	t.Parallel()
	files := logOfTermTwo(t)
	var want termBounds
	for term := uint64(3); term < 23; term++ {
		first := 195 + 2*(term-3)
		must(t, files.logs.StoreLogs(testLogs(first, 2, term, 10)))
		want = append(want, logEnd{index: first - 1, term: term - 1}, logEnd{index: first, term: term})
	}
	must(t, files.logs.DeleteRange(233, 234)) // all of term 22
	want = want[len(want)-maxTermBounds : len(want)-1]
	content, mark := filesOf(t, files)
	if got := decodeTermBounds(mark); !slices.Equal(got, want) || len(mark) > sectorSize {
		t.Errorf("after a cut %d bytes hold %v, want %v", len(mark), got, want)
	}

	restarted, err := tryOpenMarked(t, content, mark, 30)
	must(t, err)
	must(t, restarted.logs.StoreLogs(testLogs(233, 1, 30, 10)))
	_, mark = filesOf(t, restarted)
	must(t, restarted.close())
	if got, want := decodeTermBounds(mark), append(want, logEnd{index: 233, term: 30}); !slices.Equal(got, want) {
		t.Errorf("after a restart the bounds are %v, want %v", got, want)
	}
}

// A release that knows no bounds cuts and appends, and rewrites only the watermark before them.
func TestBoundsThatAnOlderReleaseLeftBehindAreIgnored(t *testing.T) {
	t.Parallel()
	files := logOfTermTwo(t)
	must(t, files.logs.StoreLogs(testLogs(195, 5, 3, 10)))
	_, stale := filesOf(t, files)
	must(t, files.logs.DeleteRange(195, 199))
	must(t, files.logs.StoreLogs(testLogs(195, 5, 4, 10)))
	content, mark := filesOf(t, files)
	copy(stale, mark[:watermarkSize])
	upgraded, err := tryOpenMarked(t, content, stale, 30)
	must(t, err)
	must(t, upgraded.close())
}

// The watermark is not synced, so a power cut can leave one that has missed whole terms.
func TestBoundsBehindAnOlderWatermarkRefuseNoSoundLog(t *testing.T) {
	t.Parallel()
	files := logOfTermTwo(t)
	must(t, files.logs.StoreLogs(testLogs(195, 5, 3, 10)))
	_, older := filesOf(t, files)
	must(t, files.logs.StoreLogs(testLogs(200, 5, 4, 10)))
	content, _ := filesOf(t, files)
	for _, mark := range [][]byte{older, nil, marked(t, logEnd{index: 197})} {
		restarted, err := tryOpenMarked(t, content, mark, 30)
		must(t, err)
		must(t, restarted.logs.StoreLogs(testLogs(205, 5, 5, 10)))
		must(t, restarted.reaches(filepath.Dir(restarted.logs.watermark.file.Name())))
		must(t, restarted.close())
	}
}

func FuzzDecodeTermBounds(f *testing.F) {
	f.Add(termBounds{{index: 7, term: 2}, {index: 8, term: 3}}.appendTo(make([]byte, watermarkSize)))
	f.Fuzz(func(t *testing.T, content []byte) {
		bounds := decodeTermBounds(content)
		if len(bounds) == 0 {
			return
		}
		if again := decodeTermBounds(bounds.appendTo(bytes.Clone(content[:watermarkSize]))); !slices.Equal(again, bounds) {
			t.Errorf("%x was read as %v, which is read back as %v", content, bounds, again)
		}
	})
}
