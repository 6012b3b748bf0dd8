package boltpage

import (
	"fmt"
	"hash/fnv"
	"io"
	"slices"
)

const (
	magic        = 0xED0CDAED
	version      = 2
	longFreelist = 0xffff // count of a free list whose length stands in its first element

	// NoFreelist is the Freelist of a Meta whose file does not store one.
	NoFreelist = ^uint64(0)
)

// Meta is what a meta page says about one commit.
type Meta struct {
	Root, Freelist uint64 // pages
	High           uint64 // every page in use is below
	Transaction    uint64
}

// ParseMeta verifies a meta page, of which it needs HeaderSize+MetaSize bytes.
func ParseMeta(page []byte) (_ Meta, pageSize int, err error) {
	m, sum := page[HeaderSize:HeaderSize+MetaSize], fnv.New64a()
	_, _ = sum.Write(m[:MetaSize-8]) // It never fails.
	if Order.Uint32(m) != magic || Order.Uint32(m[4:]) != version || Order.Uint64(m[56:]) != sum.Sum64() {
		return Meta{}, 0, ErrMeta
	}
	return Meta{Order.Uint64(m[16:]), Order.Uint64(m[32:]), Order.Uint64(m[40:]), Order.Uint64(m[48:])}, int(Order.Uint32(m[8:])), nil
}

// File is a file as one commit has left it. A page that its methods return lies in the
// caller's buffer, which grows as needed. Their errors name the page.
type File struct {
	Bytes    io.ReaderAt
	PageSize int
	Meta
}

// At adds the number of a page to an error.
func At(id uint64, err error) error { return fmt.Errorf("page %d: %w", id, err) }

// First reads a page of any kind without its overflow. It verifies that the page bears
// its own number and that it lies in the file with all of its overflow.
func (f *File) First(buffer *[]byte, id uint64) (Page, error) {
	if id < 2 || id >= f.High {
		return nil, At(id, ErrRange)
	}
	*buffer = slices.Grow((*buffer)[:0], f.PageSize)[:f.PageSize]
	p := Page(*buffer)
	switch err := f.fill(p, id, 0); {
	case err != nil:
		return nil, err
	case p.ID() != id:
		return nil, At(id, ErrIdentity)
	case p.Overflow() >= f.High-id:
		return nil, At(id, ErrRange)
	}
	return p, nil
}

// Whole is First with the overflow.
func (f *File) Whole(buffer *[]byte, id uint64) (Page, error) {
	if _, err := f.First(buffer, id); err != nil {
		return nil, err
	}
	p := f.grow(buffer)
	return p, f.fill(p[f.PageSize:], id, uint64(f.PageSize))
}

// VerifyLayout verifies a branch or a leaf by its first page, and returns where its last element ends.
func (f *File) VerifyLayout(p Page) (end uint64, err error) {
	if p.Kind() != Branch && p.Kind() != Leaf {
		return 0, At(p.ID(), ErrKind)
	}
	end, err = p[:f.PageSize].end()
	if err != nil || (end-1)/uint64(f.PageSize) != p.Overflow() {
		return 0, At(p.ID(), ErrLayout)
	}
	return end, nil
}

// Node reads a branch or a leaf and verifies its layout, but not the order of its keys.
// It also returns the bytes that fill the page up behind the last element. Without
// values, those in the overflow are not read: only their lengths may be used.
func (f *File) Node(buffer *[]byte, id uint64, values bool) (p Page, padding []byte, err error) {
	if p, err = f.First(buffer, id); err != nil {
		return nil, nil, err
	}
	end, err := f.VerifyLayout(p)
	if err != nil {
		return nil, nil, err
	}
	size := uint64(f.PageSize)
	p = f.grow(buffer)
	if values || p.Overflow() == 0 {
		return p, p[end:], f.fill(p[size:], id, size)
	}
	for i := range p.Count() {
		if key, value, _ := p.span(i); value > size {
			if err := f.fill(p[key:value], id, key); err != nil {
				return nil, nil, err
			}
		}
	}
	return p, p[end:], f.fill(p[end:], id, end)
}

// grow makes room for the overflow of the page that the buffer begins with.
func (f *File) grow(buffer *[]byte) Page {
	more := int(Page(*buffer).Overflow()) * f.PageSize
	*buffer = slices.Grow(*buffer, more)[:f.PageSize+more]
	return *buffer
}

// fill reads the part of page id that begins at offset.
func (f *File) fill(part []byte, id, offset uint64) error {
	if len(part) == 0 {
		return nil
	}
	if _, err := f.Bytes.ReadAt(part, int64(id)*int64(f.PageSize)+int64(offset)); err != nil {
		return At(id, err)
	}
	return nil
}

// FreePages reads the stored free list and makes sure that it can be one.
func (f *File) FreePages() ([]uint64, error) {
	var buffer []byte
	p, err := f.First(&buffer, f.Freelist)
	if err != nil {
		return nil, err
	}
	if p.Kind() != Freelist {
		return nil, At(f.Freelist, ErrKind)
	}
	if p, err = f.Whole(&buffer, f.Freelist); err != nil {
		return nil, err
	}
	list, count := p[HeaderSize:], uint64(p.Count())
	if count == longFreelist {
		count, list = Order.Uint64(list), list[8:]
	}
	if count > uint64(len(list)/8) {
		return nil, At(f.Freelist, ErrLayout)
	}
	free := make([]uint64, count)
	before := uint64(1) // Pages 0 and 1 are never free.
	for i := range free {
		free[i] = Order.Uint64(list[8*i:])
		if free[i] <= before || free[i] >= f.High {
			return nil, At(f.Freelist, ErrKeyOrder)
		}
		before = free[i]
	}
	return free, nil
}
