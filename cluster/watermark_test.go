package cluster

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/hashicorp/raft"

	"coffer/store/boltpage"
)

// markedLog is a used raft.db and the mark of its end.
func markedLog(t *testing.T) (content, mark []byte) {
	t.Helper()
	dir, content := usedFile(t, 200, 300) // from entry 21 to 194
	mark, err := os.ReadFile(filepath.Join(dir, watermarkName))
	must(t, err)
	return content, mark
}

// marked is the bytes of a mark.
func marked(t *testing.T, end logEnd) []byte {
	t.Helper()
	dir := t.TempDir()
	m, err := openWatermark(dir)
	must(t, err)
	must(t, m.raise(end))
	must(t, m.close())
	mark, err := os.ReadFile(filepath.Join(dir, watermarkName))
	must(t, err)
	return mark
}

func TestALogThatDoesNotReachItsMarkIsRefused(t *testing.T) {
	content, mark := markedLog(t)
	if !bytes.Equal(mark, marked(t, logEnd{index: 194, term: 2, exact: true})) {
		t.Errorf("after a deletion the mark is %x", mark)
	}
	for _, c := range []struct {
		mark    logEnd
		refused bool
	}{
		{logEnd{index: 194, term: 2}, false},
		{logEnd{index: 100, term: 2}, false}, // an older mark, as after a power cut
		{logEnd{index: 10, term: 7}, false},  // of an entry that is truncated
		{logEnd{index: 195, term: 0}, true},
		{logEnd{index: 1 << 40, term: 2}, true},
		{logEnd{index: 194, term: 1}, true}, // the log of before another leader's
		{logEnd{index: 100, term: 3}, true},
		{logEnd{index: 194, term: 2, exact: true}, false},
		{logEnd{index: 193, term: 2, exact: true}, true},
		{logEnd{exact: true}, true},
	} {
		files, err := tryOpenMarked(t, content, marked(t, c.mark), 30)
		var refusal *Refused
		if errors.As(err, &refusal) != c.refused || (err != nil) != c.refused {
			t.Errorf("a mark of entry %d, term %d: %v", c.mark.index, c.mark.term, err)
		}
		if err == nil {
			must(t, files.close())
		}
	}
}

// TestAWatermarkThatCannotBeReadShowsNothing: it is a second record, and no node
// stops for want of it.
func TestAWatermarkThatCannotBeReadShowsNothing(t *testing.T) {
	content, mark := markedLog(t)
	for _, damaged := range [][]byte{nil, {}, mark[:20], append([]byte("x"), mark[1:]...), append(bytes.Clone(mark[:20]), make([]byte, 20)...)} {
		files, err := tryOpenMarked(t, content, damaged, 30)
		if err != nil {
			t.Errorf("mark %q: %v", damaged, err)
			continue
		}
		must(t, files.logs.StoreLogs(testLogs(195, 3, 2, 10)))
		end, err := readWatermark(filepath.Dir(files.logs.watermark.file.Name()))
		must(t, err)
		if end != (logEnd{index: 197, term: 2}) {
			t.Errorf("after an append the mark is %+v", end)
		}
		must(t, files.close())
	}
}

// A page number lost one bit and named a free page: the last leaf as it was before a cut.
func TestEntriesThatWereCutOffDoNotComeBack(t *testing.T) {
	t.Parallel()
	content, mark := markedLog(t)
	files, err := tryOpenMarked(t, content, mark, 30)
	must(t, err)
	must(t, files.logs.StoreLogs(testLogs(195, 2, 2, 10)))
	must(t, files.logs.DeleteRange(196, 196))
	must(t, files.close())
	path := files.logs.watermark.file.Name()
	mark, err = os.ReadFile(path)
	must(t, err)
	content, err = os.ReadFile(filepath.Join(filepath.Dir(path), fileName))
	must(t, err)
	f, err := openBoltFile(bytes.NewReader(content), int64(len(content)))
	must(t, err)
	var branch []byte
	must(t, f.tree(f.root, nil, nil, 0, func(bucket item) error {
		if string(bucket.key) == bucketLog {
			branch = content[int64(order.Uint64(bucket.value))*f.pageSize:]
		}
		return nil
	}))
	lastChild := branch[boltpage.HeaderSize+int(order.Uint16(branch[10:]))*boltpage.ElementSize-8:]
	for id := range f.pages {
		order.PutUint64(lastChild, id)
		if held, _, err := inspect(bytes.NewReader(content), int64(len(content))); err != nil || held.last() != 196 {
			continue
		}
		var refusal *Refused
		if _, err := tryOpenMarked(t, content, mark, 30); !errors.As(err, &refusal) || !contains(err, "was last cut back to entry 195") {
			t.Errorf("with page %d as the last leaf: error %v, want a refusal", id, err)
		}
		return
	}
	t.Error("no free page holds the entry: the test proves nothing")
}

// afterAppend calls look when entries are durable and not yet noted in the watermark.
type afterAppend struct {
	raft.LogStore
	look func()
}

func (a afterAppend) StoreLogs(logs []*raft.Log) error {
	defer a.look()
	return a.LogStore.StoreLogs(logs)
}

func TestACrashInTheFirstAppendAfterACutIsSurvived(t *testing.T) {
	t.Parallel()
	content, mark := markedLog(t)
	files, err := tryOpenMarked(t, content, mark, 30)
	must(t, err)
	path := files.logs.watermark.file.Name()
	files.logs.inner = afterAppend{files.logs.inner, func() {
		mark, err := os.ReadFile(path)
		must(t, err)
		content, err := os.ReadFile(filepath.Join(filepath.Dir(path), fileName))
		must(t, err)
		crashed, err := tryOpenMarked(t, content, mark, 30)
		must(t, err)
		must(t, crashed.close())
	}}
	must(t, files.logs.StoreLogs(testLogs(195, 3, 2, 10))) // the cut was before the start
	must(t, files.logs.DeleteRange(196, 197))
	must(t, files.logs.StoreLogs(testLogs(196, 3, 2, 10)))
	must(t, files.close())
}

func FuzzReadWatermark(f *testing.F) {
	f.Add([]byte{})
	f.Add([]byte(watermarkTitle))
	f.Fuzz(func(t *testing.T, mark []byte) {
		dir := t.TempDir()
		must(t, os.WriteFile(filepath.Join(dir, watermarkName), mark, 0o600))
		end, err := readWatermark(dir)
		must(t, err)
		if end != (logEnd{}) && !bytes.Equal(marked(t, end), mark[:watermarkSize]) {
			t.Errorf("%x was read as %+v", mark, end)
		}
	})
}
