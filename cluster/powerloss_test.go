package cluster

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"github.com/hashicorp/raft"
	"go.etcd.io/bbolt"

	"coffer/node/tools/testenv"
)

// promised is what a raft.db holds: the data of its entries, and under 0 the vote.
type promised map[uint64]string

func readPromised(file raftFile, first, last uint64) (promised, error) {
	vote, err := file.Get([]byte(keyVote))
	p := promised{0: string(vote)}
	for index := first; err == nil && first > 0 && index <= last; index++ {
		var log raft.Log
		err = file.GetLog(index, &log)
		p[index] = string(log.Data)
	}
	return p, err
}

// outage is a raft.db on a disk that loses power.
type outage struct {
	*testing.T
	random  *rand.Rand
	path    string
	bolt    *boltStore
	synced  [][]byte // the file before the present call, and at each of its syncs
	now     promised
	results map[string]int
}

func newOutage(t *testing.T, seed uint64, results map[string]int) *outage {
	o := &outage{T: t, random: rand.New(rand.NewPCG(seed, 5)), path: filepath.Join(t.TempDir(), fileName), now: promised{0: "first"}, results: results}
	db, err := bbolt.Open(o.path, 0o600, &bbolt.Options{NoFreelistSync: true, PageSize: 1024 << (seed % 2 * 2)}) // small pages make deep trees
	must(t, err)
	must(t, errors.Join(db.Update(putLog()), db.Close()))
	o.open()
	t.Cleanup(func() { closeBolt(t, o.bolt) })
	must(t, o.bolt.Set([]byte(keyVote), []byte(o.now[0])))
	return o
}

func (o *outage) open() {
	var err error
	o.bolt, err = openBolt(o.path)
	must(o, err)
	o.bolt.sync = func() error {
		o.synced = append(o.synced, o.content())
		return nil
	}
	o.synced = [][]byte{o.content()}
}

// content is the file as the page cache has it, without most of the room that it has to grow.
func (o *outage) content() []byte {
	newest, _, err := o.bolt.pages.commits()
	must(o, err)
	content := make([]byte, int64(newest.High)*o.bolt.pages.pageSize)
	_, err = o.bolt.file.ReadAt(content, 0)
	must(o, err)
	return content
}

// call makes one random change. Entries that were cut off come again, as long as they were.
func (o *outage) call() {
	o.synced = o.synced[len(o.synced)-1:]
	if o.random.IntN(2) == 0 {
		o.synced[0] = o.content() // with what the call before wrote behind its sync
	}
	first, _ := o.bolt.FirstIndex()
	last, _ := o.bolt.LastIndex()
	switch choice := o.random.IntN(16); {
	case choice == 0:
		o.now[0] = fmt.Sprint(o.random.Uint32())
		must(o, o.bolt.Set([]byte(keyVote), []byte(o.now[0])))
	case choice == 1 && last > 0:
		o.delete(first, first+o.random.Uint64N(last-first+1)/2)
	case choice < 4 && last > 0:
		o.delete(last-o.random.Uint64N(min(last-first+1, 8)), last)
	default:
		o.append(last+1, 1+o.random.IntN(1<<o.random.IntN(6)))
	}
}

func (o *outage) delete(low, high uint64) {
	maps.DeleteFunc(o.now, func(index uint64, _ string) bool { return index >= low && index <= high })
	must(o, o.bolt.DeleteRange(low, high))
}

func (o *outage) append(first uint64, count int) {
	var logs []*raft.Log
	for index := first; len(logs) < count; index++ {
		data := bytes.Repeat(fmt.Appendf(nil, "%08x", o.random.Uint32()), 1<<(index/3%10))
		o.now[index], logs = string(data), append(logs, &raft.Log{Index: index, Data: data})
	}
	must(o, o.bolt.StoreLogs(logs))
}

// image is what the disk may hold when one of the call's syncs has not returned:
// any of its sectors, often all but one, and the meta page whole, torn or without its record.
func (o *outage) image() []byte {
	sync := 1 + o.random.IntN(len(o.synced)-1)
	image := bytes.Clone(o.synced[sync])
	before := make([]byte, len(image))
	copy(before, o.synced[sync-1])
	var changed []int // the first is of the meta page
	for at := 0; at < len(image); at += sectorSize {
		if !bytes.Equal(before[at:][:sectorSize], image[at:][:sectorSize]) {
			changed = append(changed, at)
		}
	}
	meta, unit := changed[0], []int{sectorSize, int(o.bolt.pages.pageSize)}[o.random.IntN(2)]
	switch kind, torn := o.random.IntN(10), o.random.IntN(2*recordAt); kind {
	case 0:
		copy(image[meta+torn:meta+sectorSize], before[meta+torn:])
	case 1:
		copy(image[meta:meta+torn], before[meta:])
	case 2:
		clear(image[meta+recordAt : meta+sectorSize])
	}
	for range []int{0, 1, 1, 1, o.random.IntN(3 * len(changed))}[o.random.IntN(5)] {
		at := changed[o.random.IntN(len(changed))] / unit * unit
		copy(image[at:][:unit], before[at:])
	}
	return image
}

// restart reads an image as a start does: without changing it, then for writing. Both must agree.
func (o *outage) restart(image []byte) promised {
	path := o.path + ".image"
	must(o, os.WriteFile(path, image, 0o600))
	judged, held, _, err := openInspected(path)
	must(o, err)
	if _, is := judged.(rolledBack); is {
		o.results["rolled back"]++
	}
	found, err := readPromised(judged, held.first, held.last())
	must(o, errors.Join(err, judged.Close()))
	if left, _ := os.ReadFile(path); !bytes.Equal(left, image) {
		o.Fatal("judging has changed the file")
	}
	bolt, err := openBolt(path)
	must(o, err)
	defer closeBolt(o, bolt)
	first, _ := bolt.FirstIndex()
	last, _ := bolt.LastIndex()
	if again, err := readPromised(bolt, first, last); err != nil || !maps.Equal(again, found) {
		o.Fatalf("bbolt reads another log than the one that was judged: %v", err)
	}
	return found
}

// cut makes a call and cuts the power within it. Now and then life goes on with what is left.
func (o *outage) cut(images int) {
	before := maps.Clone(o.now)
	o.call()
	if !maps.Equal(o.restart(o.synced[len(o.synced)-1]), o.now) {
		o.Fatal("a call has returned and is lost")
	}
	var found promised
	for range images {
		switch found = o.restart(o.image()); {
		case maps.Equal(found, o.now):
			o.results["after"]++
		case maps.Equal(found, before):
			o.results["before"]++
		default:
			o.Fatal("the file is neither as before the call nor as after it")
		}
	}
	if o.random.IntN(8) == 0 {
		must(o, errors.Join(o.bolt.Close(), os.Rename(o.path+".image", o.path)))
		o.open()
		o.now = found
	}
}

// TestT5PowerLossOfTheLog cuts the power within appends, deletions and votes, with FAULTS 10,000 times.
func TestT5PowerLossOfTheLog(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	const calls = 40
	files, images := 2, 2
	if os.Getenv("FAULTS") != "" {
		files, images = 50, 5
	}
	results, first := map[string]int{}, testenv.Seed(t)
	tried := 0
	for ; tried < files || len(results) < 3 && tried < 50; tried++ {
		seed := first + uint64(tried)
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			o := newOutage(t, seed, results)
			for range calls {
				o.cut(images)
			}
		})
	}
	t.Logf("FAULTS T5 of the log: %d images, %v", tried*calls*images, results)
	if len(results) < 3 {
		t.Error("not every outcome came about: the test proves nothing")
	}
}

func TestAnAppendTakesOneSyncAndListsAllThatItWrote(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	o := newOutage(t, 2, nil)
	o.append(1, 1)
	for range 100 { // branches split
		o.synced = o.synced[len(o.synced)-1:]
		o.append(uint64(len(o.now)), 1+o.random.IntN(5))
		if len(o.synced) != 2 {
			t.Fatalf("%d syncs", len(o.synced)-1)
		}
		before, after, size := o.synced[0], o.synced[1], int(o.bolt.pages.pageSize)
		for at := 2 * size; at < len(after); at += size {
			if at < len(before) && bytes.Equal(before[at:][:size], after[at:][:size]) {
				continue
			}
			after[at+size-1] ^= 1
			if f, err := openBoltFile(bytes.NewReader(after), int64(len(after))); err != nil || f.unfinished == nil {
				t.Fatalf("with %d entries page %d is not missed: %v", len(o.now)-1, at/size, err)
			}
			after[at+size-1] ^= 1
		}
	}
	o.synced = nil
	if o.append(uint64(len(o.now)), 4*maxListed); len(o.synced) != 2 {
		t.Errorf("%d syncs for more pages than a record holds", len(o.synced))
	}
}

func TestACommitWhoseSyncFailedDoesNotCount(t *testing.T) {
	o := newOutage(t, 1, map[string]int{})
	o.append(1, 3)
	o.bolt.sync = func() error { return errors.New("input/output error") }
	if err := o.bolt.StoreLog(&raft.Log{Index: 4}); err == nil || !maps.Equal(o.restart(o.content()), o.now) {
		t.Errorf("error %v; a restart must not believe the page cache", err)
	}
	before := o.content()
	o.bolt.sync = o.bolt.Sync
	if err := o.bolt.DeleteRange(1, 1); err == nil || !bytes.Equal(o.content(), before) {
		t.Errorf("error %v; nothing may be written behind a voided commit", err)
	}
}

func TestAFileWithoutAWholeCommitIsRefused(t *testing.T) {
	_, content := usedFile(t, 40, 10)
	content[recordAt+8] ^= 1
	content[os.Getpagesize()+recordAt+8] ^= 1
	if _, err := tryOpen(t, content, 30); !errors.Is(err, errNoCommit) {
		t.Errorf("error %v, want a refusal", err)
	}
}

// A bit flipped in the last append was taken for a power cut, and an acknowledged transfer was gone.
func TestOnlyAnAppendThatWasNeverAcknowledgedIsRolledBack(t *testing.T) {
	content, mark := markedLog(t)
	files, err := tryOpenMarked(t, content, mark, 30)
	must(t, err)
	must(t, files.logs.StoreLogs(testLogs(195, 1, 2, 10)))
	o, last := outage{T: t, bolt: files.bolt.(*boltStore)}, testLogs(196, 1, 2, 10)
	damaged := func() []byte { return bytes.ReplaceAll(o.content(), last[0].Data, make([]byte, len(last[0].Data))) }
	var inSync []byte
	o.bolt.sync = func() error { inSync = damaged(); return nil }
	must(t, files.logs.StoreLogs(last))
	if _, err := tryOpen(t, damaged(), 30); !errors.Is(err, errNoCommit) {
		t.Errorf("raft.db knows that it was synced: error %v, want a refusal", err)
	}
	must(t, files.close())
	if _, err := tryOpenMarked(t, inSync, marked(t, logEnd{index: 196, term: 2}), 30); !contains(err, "entries are lost") {
		t.Errorf("the watermark knows it: error %v, want a refusal", err)
	}
	files, err = tryOpenMarked(t, inSync, marked(t, logEnd{index: 195, term: 2}), 30)
	must(t, err)
	must(t, errors.Join(files.logs.StoreLogs(last), files.close()))
}

// FuzzCommitRecord writes anything behind the meta records: the log is refused, or as it was.
func FuzzCommitRecord(f *testing.F) {
	_, content := usedFile(f, 40, 3000)
	f.Add(true, order.AppendUint64(order.AppendUint64(nil, 1), 5))
	f.Fuzz(func(t *testing.T, second bool, record []byte) {
		changed, at := bytes.Clone(content), 0
		if second {
			at = os.Getpagesize()
		}
		copy(changed[at+recordAt:at+sectorSize], record)
		if held, _, err := inspect(bytes.NewReader(changed), int64(len(changed))); err == nil && (held.first != 21 || held.last() != 34) {
			t.Errorf("log from %d to %d", held.first, held.last())
		}
	})
}
