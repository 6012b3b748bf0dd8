package store

import (
	"bytes"
	"sync/atomic"

	"coffer/store/boltpage"
)

const maxHeight = 24 // of a tree

// pages are the pages of the file as one transaction sees them. They are read
// as bytes and verified on the way, where bbolt would follow them through its
// mapping and crash, loop or miss a row in silence.
type pages struct {
	boltpage.File
	mapped   []byte
	sums     []*[pagesPerChunk]pageSum
	branches [1024]atomic.Pointer[branch] // by page id modulo their number
}

// branch is a page above the leaves, which was verified between two bounds.
type branch struct {
	page      boltpage.Page
	low, high []byte
}

// readBetween returns a page whose layout and keys are verified.
func (p *pages) readBetween(buffer *[]byte, id uint64, low, high []byte) (boltpage.Page, error) {
	page, err := p.read(buffer, id)
	if err != nil {
		return nil, err
	}
	if err := page.VerifyKeys(low, high); err != nil {
		return nil, boltpage.At(id, err)
	}
	return page, nil
}

// recallBetween is readBetween for lookups in the sorted runs, which pass the same branches again and again.
// The page may lie in the mapped file.
func (p *pages) recallBetween(id uint64, low, high []byte) (boltpage.Page, error) {
	slot := &p.branches[id%uint64(len(p.branches))]
	known := slot.Load()
	if known != nil && known.page.ID() == id && bytes.Equal(known.low, low) && bytes.Equal(known.high, high) {
		return known.page, nil
	}
	page, err := p.mappedPage(id)
	if err != nil {
		return nil, err
	}
	if _, err := p.VerifyLayout(page); err != nil {
		return nil, err
	}
	if page.Count() == 0 {
		return nil, boltpage.At(id, boltpage.ErrKind)
	}
	if err := page.VerifyKeys(low, high); err != nil {
		return nil, boltpage.At(id, err)
	}
	if page.Kind() == boltpage.Leaf {
		return page, verifyFlags(page)
	}
	slot.Store(&branch{page: bytes.Clone(page), low: bytes.Clone(low), high: bytes.Clone(high)})
	return page, nil
}

// verifyFlags makes sure that a leaf has only rows. No checksum covers the flags of its elements.
func verifyFlags(leaf boltpage.Page) error {
	for i := range leaf.Count() {
		if flags, _, _ := leaf.Item(i); flags != boltpage.RowElement {
			return boltpage.At(leaf.ID(), boltpage.ErrElement)
		}
	}
	return nil
}

// read returns a branch or leaf page, verified but for its keys and rows. The
// page is in buffer, which grows as needed.
func (p *pages) read(buffer *[]byte, id uint64) (boltpage.Page, error) {
	page, _, err := p.Node(buffer, id, true)
	if err == nil && page.Count() == 0 {
		return nil, boltpage.At(id, boltpage.ErrKind)
	}
	return page, err
}
