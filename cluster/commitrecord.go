package cluster

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"runtime"
	"slices"

	"github.com/cespare/xxhash/v2"

	"coffer/store/boltpage"
)

// With one sync, a power cut may leave the meta page of a commit without all of its other pages.
// What stands in their place may well be a sound page of an earlier commit. So a commit counts
// only with its record, in the unused bytes behind the meta record:
//
//	u64 count, u64 id of each page that is not durable yet, u64 XXH64 of meta record and those pages
//
// Else the commit before counts, whose pages bbolt never overwrites. The sum is no CRC32C, since
// entries end in theirs and would cancel much of it.
//
// After the sync, the older meta page gets the number of the commit, unsynced: from then on a wrong
// sum is damage. The next commit overwrites that page anyway, and the newer one is not touched.
const (
	sectorSize  = 512
	recordAt    = boltpage.HeaderSize + boltpage.MetaSize
	successorAt = sectorSize - 8
	maxListed   = (successorAt-recordAt)/8 - 2
)

// metaPage is a valid one of the two, and stands for a commit.
type metaPage struct {
	boltpage.Meta
	pageSize     int
	offset       int64 // in the file
	meta, record []byte
}

// successor is the transaction that is known to have become durable after this one.
func (c *metaPage) successor() uint64 { return order.Uint64(c.record[successorAt-recordAt:]) }

// plain tells that there is no record, as bbolt leaves a meta page.
func (c *metaPage) plain() bool { return len(bytes.TrimLeft(c.record, "\x00")) == 0 }

// listed are the pages that the record names.
func (c *metaPage) listed() (ids []uint64) {
	for i := range min(order.Uint64(c.record), maxListed) {
		ids = append(ids, order.Uint64(c.record[8+8*i:]))
	}
	return ids
}

// void makes bbolt take the other meta page.
func (c *metaPage) void(file io.WriterAt) error {
	_, err := file.WriteAt(make([]byte, sectorSize), c.offset)
	return err
}

// noteDurable writes the number of a durable commit into the other meta page, without a sync.
func (f *boltFile) noteDurable(file io.WriterAt, c *metaPage, at int64) error {
	_, err := file.WriteAt(order.AppendUint64(nil, c.Transaction), f.pageSize-c.offset+at)
	return err
}

// commits reads both meta pages. Older is nil if one is invalid.
func (f *boltFile) commits() (newer, older *metaPage, err error) {
	if newer, err = f.metaAt(0); err == nil {
		older, err = f.metaAt(f.pageSize)
	}
	if newer == nil || older != nil && older.Transaction > newer.Transaction {
		newer, older = older, newer
	}
	if newer == nil && err == nil {
		err = errors.New("both meta pages are invalid")
	}
	return newer, older, err
}

// finished tells that a commit has its record, and all pages that this lists.
func (f *boltFile) finished(c *metaPage) (bool, error) {
	if c.High > uint64(f.size/f.pageSize) {
		if runtime.GOOS == "windows" { // elsewhere bbolt syncs when the file grows
			return false, nil
		}
		return false, fmt.Errorf("file is truncated: %d bytes, %d pages of %d bytes are in use", f.size, c.High, f.pageSize)
	}
	list := f.newList(c)
	for _, id := range c.listed() {
		if _, err := list.add(id); errors.Is(err, boltpage.ErrRange) || errors.Is(err, boltpage.ErrIdentity) {
			return false, nil
		} else if err != nil {
			return false, err
		}
	}
	return bytes.HasPrefix(c.record, list.record()), nil
}

// pageList is the record of a commit in the making.
type pageList struct {
	file   *boltFile
	commit *metaPage
	ids    []uint64
	sum    *xxhash.Digest
}

func (f *boltFile) newList(c *metaPage) *pageList {
	l := &pageList{file: f, commit: c, sum: xxhash.New()}
	_, _ = l.sum.Write(c.meta) // never fails
	return l
}

// add lists a page and returns it, good until the next one is read.
func (l *pageList) add(id uint64) (boltpage.Page, error) {
	p, err := l.file.read(l.commit, id)
	l.ids = append(l.ids, id)
	_, _ = l.sum.Write(p)
	return p, err
}

func (l *pageList) record() []byte {
	record := order.AppendUint64(make([]byte, 0, 8*(len(l.ids)+2)), uint64(len(l.ids)))
	for _, id := range l.ids {
		record = order.AppendUint64(record, id)
	}
	return order.AppendUint64(record, l.sum.Sum64())
}

// appended lists the pages that an append has written: the root, and the right edge of the log's
// tree as far as to the pages that were there before. The children of that edge are the
// before of the next append. Without before, only they are of use.
func (f *boltFile) appended(c *metaPage, before []uint64) (list *pageList, children []uint64, err error) {
	list, children = f.newList(c), make([]uint64, 0, len(before)+maxTreeDepth)
	root, err := list.add(c.Root)
	if err != nil {
		return nil, nil, err
	}
	edge := []uint64{order.Uint64(root.Value([]byte(bucketLog)))}
	for ; len(edge) > 0 && edge[0] != 0; edge = edge[1:] { // a small log lies in the root
		p, err := list.add(edge[0])
		if err != nil {
			return nil, nil, err
		}
		first := len(children)
		for i := 0; i < p.Count() && p.Kind() != boltpage.Leaf; i++ {
			children = append(children, p.Child(i))
		}
		for _, child := range slices.Backward(children[first:]) {
			if slices.Contains(before, child) {
				break
			}
			if edge = append(edge, child); before == nil {
				break
			}
		}
	}
	return list, children, nil
}
