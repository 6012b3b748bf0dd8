package cluster

import (
	"bytes"
	"errors"
	"slices"
	"sort"
)

// rawPage is a page with its overflow. Its methods trust it: it was inspected, or just written.
type rawPage []byte

var errNoPage = errors.New("there is no page of that number")

// read returns a page of a commit, good until the next one is read.
func (f *boltFile) read(c *metaPage, id uint64) (rawPage, error) {
	f.raw = f.raw[:0]
	if err := f.readMore(c, id, 1); err != nil {
		return nil, err
	}
	if order.Uint64(f.raw) != id {
		return nil, errNoPage
	}
	err := f.readMore(c, id+1, uint64(order.Uint32(f.raw[12:])))
	return f.raw, err
}

func (f *boltFile) readMore(c *metaPage, id, count uint64) error {
	if count == 0 {
		return nil
	}
	if id >= c.pages() || count > c.pages()-id {
		return errNoPage
	}
	have, more := len(f.raw), int(count)*int(f.pageSize)
	f.raw = slices.Grow(f.raw, more)[:have+more]
	_, err := f.file.ReadAt(f.raw[have:], int64(id)*f.pageSize)
	return err
}

func (p rawPage) isLeaf() bool         { return order.Uint16(p[8:]) == leafPage }
func (p rawPage) count() int           { return int(order.Uint16(p[10:])) }
func (p rawPage) element(i int) []byte { return p[headerSize+i*elementSize:] }

// appendChildren appends the pages below a branch. A leaf has none.
func (p rawPage) appendChildren(ids []uint64) []uint64 {
	for i := 0; i < p.count() && !p.isLeaf(); i++ {
		ids = append(ids, order.Uint64(p.element(i)[8:]))
	}
	return ids
}

// childFor returns the page below a branch that would hold key.
func (p rawPage) childFor(key []byte) uint64 {
	behind := sort.Search(p.count(), func(i int) bool {
		e := p.element(i)
		return bytes.Compare(e[order.Uint32(e):][:order.Uint32(e[4:])], key) > 0
	})
	return order.Uint64(p.element(max(0, behind-1))[8:])
}

// value returns what a leaf holds under key, or nil.
func (p rawPage) value(key []byte) []byte {
	for i := range p.count() {
		e := p.element(i)
		if item := e[order.Uint32(e[4:]):]; bytes.Equal(item[:order.Uint32(e[8:])], key) {
			return item[len(key):][:order.Uint32(e[12:])]
		}
	}
	return nil
}
