package cluster

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"

	"coffer/store/boltpage"
)

// raft.db is a bbolt file without a stored free list, so bbolt walks all its pages at open, in a goroutine of its own
// that panics on a damaged one, and faults on one beyond the end of a truncated file. Neither can be recovered.
// So the file is walked here first, reading it as bytes and trusting nothing.

// maxTreeDepth bounds the tree of buckets, and each bucket below it.
const maxTreeDepth = 16

// order is the byte order of the file, and so of the records that commits add to it.
var order = boltpage.Order

// boltFile is a bbolt file under inspection.
type boltFile struct {
	file     io.ReaderAt
	size     int64
	pageSize int64
	root     uint64
	pages    uint64                   // high-water mark: all pages in use are below it
	seen     []uint64                 // one bit per page, set when first referenced
	torn     bool                     // one of the two meta pages is invalid, or unfinished
	heads    [2 * maxTreeDepth][]byte // one page buffer per level

	commit     *metaPage // that counts
	unfinished *metaPage // a newer one, or nil
	legacy     bool      // the file has no records yet: bbolt has synced it
	raw        []byte    // see read
}

func boltFileOf(file *os.File) (*boltFile, error) {
	info, err := file.Stat()
	if err != nil {
		return nil, err
	}
	return openBoltFile(file, info.Size())
}

// openBoltFile finds the commit that counts.
func openBoltFile(file io.ReaderAt, size int64) (*boltFile, error) {
	f := &boltFile{file: file, size: size}
	pageSize, err := f.findPageSize()
	if err != nil {
		return nil, err
	}
	f.pageSize = pageSize
	if err := f.chooseCommit(); err != nil {
		return nil, err
	}
	f.root, f.pages = f.commit.Root, f.commit.High
	if f.commit.Freelist != boltpage.NoFreelist {
		return nil, errors.New("file stores a free list, another program wrote it")
	}
	f.seen = make([]uint64, f.pages/64+1)
	return f, nil
}

// findPageSize reads it from the first meta page, or from the second, whose place depends on it.
func (f *boltFile) findPageSize() (int64, error) {
	for shift := -1; shift <= 6; shift++ {
		offset := int64(0)
		if shift >= 0 {
			offset = 1024 << shift
		}
		c, err := f.metaAt(offset)
		if c == nil || err != nil {
			continue
		}
		size := int64(c.pageSize)
		if size < 1024 || size > 65536 || size&(size-1) != 0 || (offset > 0 && offset != size) {
			return 0, fmt.Errorf("meta page names a page size of %d bytes", size)
		}
		return size, nil
	}
	return 0, errors.New("no valid meta page, this is not a raft log")
}

// metaAt returns the meta page at offset, nil if it is invalid.
func (f *boltFile) metaAt(offset int64) (*metaPage, error) {
	sector := make([]byte, sectorSize)
	if _, err := f.file.ReadAt(sector, offset); err != nil {
		return nil, err
	}
	meta, pageSize, err := boltpage.ParseMeta(sector)
	if err != nil {
		return nil, nil
	}
	return &metaPage{Meta: meta, pageSize: pageSize, offset: offset, meta: sector[boltpage.HeaderSize:recordAt], record: sector[recordAt:]}, nil
}

// below is the file with the pages below a high-water mark.
func (f *boltFile) below(high uint64) *boltpage.File {
	return &boltpage.File{Bytes: f.file, PageSize: int(f.pageSize), Meta: boltpage.Meta{High: high}}
}

// read returns a page of a commit, good until the next one is read. Its layout is not verified.
func (f *boltFile) read(c *metaPage, id uint64) (boltpage.Page, error) {
	return f.below(c.High).Whole(&f.raw, id)
}

// item is one element of a leaf, valid until the visit returns.
type item struct {
	key    []byte
	bucket bool   // the value is a bucket
	value  []byte // inside a bucket only its length counts, since long entries are not read
}

// tree visits every leaf item below page id in order. The first key is low, unless that is nil; all are below high.
func (f *boltFile) tree(id uint64, low, high []byte, level int, visit func(item) error) error {
	p, err := f.page(id, level)
	if err != nil {
		return err
	}
	if p.Count() == 0 && (low != nil || p.Kind() == boltpage.Branch) { // Only a leaf that is a root may be empty.
		return fmt.Errorf("page %d: has no elements", id)
	}
	if err := p.VerifyKeys(low, high); err != nil {
		return boltpage.At(id, err)
	}
	if p.Kind() == boltpage.Leaf {
		return visitLeaf(p, visit)
	}
	if level%maxTreeDepth == maxTreeDepth-1 {
		return boltpage.At(id, boltpage.ErrHeight)
	}
	for i := range p.Count() {
		bound := high
		if i+1 < p.Count() {
			bound = p.Key(i + 1)
		}
		if err := f.tree(p.Child(i), p.Key(i), bound, level+1, visit); err != nil {
			return err
		}
	}
	return nil
}

// page reads page id and marks it and its overflow as seen. The next page of that level reuses its memory.
// bbolt fills a page up with zeros, so they prove that no entry is missing at its end.
func (f *boltFile) page(id uint64, level int) (boltpage.Page, error) {
	p, padding, err := f.below(f.pages).Node(&f.heads[level], id, level < maxTreeDepth)
	if err != nil {
		return nil, err
	}
	if len(bytes.TrimLeft(padding, "\x00")) > 0 {
		return nil, fmt.Errorf("page %d: holds more than its %d elements", id, p.Count())
	}
	for i := id; i <= id+p.Overflow(); i++ {
		if f.seen[i/64]&(1<<(i%64)) != 0 {
			return nil, fmt.Errorf("page %d: referenced twice", i)
		}
		f.seen[i/64] |= 1 << (i % 64)
	}
	return p, nil
}

// visitLeaf visits the items of a verified leaf.
func visitLeaf(p boltpage.Page, visit func(item) error) error {
	for i := range p.Count() {
		flags, key, value := p.Item(i)
		if flags != boltpage.RowElement && flags != boltpage.BucketElement {
			return boltpage.At(p.ID(), boltpage.ErrElement)
		}
		if err := visit(item{key: key, bucket: flags == boltpage.BucketElement, value: value}); err != nil {
			return err
		}
	}
	return nil
}
