// Package boltpage reads a bbolt file, version 2 of its format, as bytes. bbolt keeps
// checksums of its two meta pages only and follows all others blindly, so the state and
// the Raft log verify here everything that it would follow.
//
// No checksum covers a page, and one bit of its count can hide rows. But bbolt writes a
// page in one way only: the first key begins right behind the elements, each element's
// bytes lie right behind the former's, and no page more is taken than they need.
package boltpage

import (
	"bytes"
	"encoding/binary"
	"errors"
	"sort"
)

// The sizes of the parts of a page, in bytes.
const (
	HeaderSize  = 16 // u64 id, u16 kind, u16 count, u32 overflow
	ElementSize = 16 // branch: u32 position, key size, u64 page; leaf: u32 flags, position, key size, value size
	BucketSize  = 16 // u64 root page, 0 when inline; u64 sequence
	MetaSize    = 64 // u32 magic, version, page size, flags; u64 root, sequence, free list, high, transaction, sum
	maxKeySize  = 32768
)

// The kinds of pages, and the flags of the elements of a leaf.
const (
	Branch   = 0x01
	Leaf     = 0x02
	Freelist = 0x10

	RowElement    = 0
	BucketElement = 1
)

// The ways in which a file can be damaged.
var (
	ErrMeta     = errors.New("the meta page is damaged")
	ErrRange    = errors.New("the page lies outside the file")
	ErrIdentity = errors.New("the page carries the number of another page")
	ErrKind     = errors.New("the page is of the wrong kind")
	ErrLayout   = errors.New("the layout of the page is damaged")
	ErrKeyOrder = errors.New("keys are out of order")
	ErrHeight   = errors.New("the tree of pages loops or is too deep")
	ErrElement  = errors.New("an element is of the wrong kind")
)

// Order is the byte order of a file, which is that of the machine.
var Order = binary.NativeEndian

// Page is a page with its overflow, or the page inside an inline bucket. The methods
// that return keys and values trust its layout: it was verified, or just written.
type Page []byte

// ID is the number that the page gives itself.
func (p Page) ID() uint64 { return Order.Uint64(p) }

// Kind is Branch, Leaf or Freelist in a sound page.
func (p Page) Kind() uint16 { return Order.Uint16(p[8:]) }

// Count is the number of elements.
func (p Page) Count() int { return int(Order.Uint16(p[10:])) }

// Overflow is the number of pages that follow the first.
func (p Page) Overflow() uint64 { return uint64(Order.Uint32(p[12:])) }

// span says where the key of element i begins, where its value begins and where that ends.
func (p Page) span(i int) (key, value, end uint64) {
	at := HeaderSize + ElementSize*i
	element, size := p[at:at+ElementSize], uint32(0)
	if p.Kind() == Leaf {
		element, size = element[4:], Order.Uint32(element[12:])
	}
	key = uint64(at) + uint64(Order.Uint32(element))
	value = key + uint64(Order.Uint32(element[4:]))
	return key, value, value + uint64(size)
}

// end verifies that the elements are packed one after the other and returns where the
// last one ends. So a wrong count, position or size shows even where every key looks
// right. It looks at the header and the elements only, which p must hold.
func (p Page) end() (uint64, error) {
	next := uint64(HeaderSize + ElementSize*p.Count())
	if next > uint64(len(p)) {
		return 0, ErrLayout
	}
	for i := range p.Count() {
		key, value, end := p.span(i)
		if key != next || value == key || value-key > maxKeySize {
			return 0, ErrLayout
		}
		next = end
	}
	return next, nil
}

// Key returns the key of element i of a branch or a leaf.
func (p Page) Key(i int) []byte {
	key, value, _ := p.span(i)
	return p[key:value]
}

// Child returns the page below element i of a branch.
func (p Page) Child(i int) uint64 { return Order.Uint64(p[HeaderSize+ElementSize*i+8:]) }

// Item returns element i of a leaf.
func (p Page) Item(i int) (flags uint32, key, value []byte) {
	start, split, end := p.span(i)
	return Order.Uint32(p[HeaderSize+ElementSize*i:]), p[start:split], p[split:end]
}

// Covering returns the last element whose key is not above key, or else the first.
func (p Page) Covering(key []byte) int {
	return max(0, sort.Search(p.Count(), func(i int) bool { return bytes.Compare(p.Key(i), key) > 0 })-1)
}

// Value returns what a leaf holds under key, or nil.
func (p Page) Value(key []byte) []byte {
	if i := p.Covering(key); i < p.Count() && bytes.Equal(p.Key(i), key) {
		_, _, value := p.Item(i)
		return value
	}
	return nil
}

// VerifyKeys makes sure that keys ascend, from low up to, but not including,
// high, where nil is no bound. The first is low itself: by it bbolt finds the
// page's place in its parent.
func (p Page) VerifyKeys(low, high []byte) error {
	for i := range p.Count() {
		key := p.Key(i)
		if low != nil && bytes.Compare(key, low) != min(i, 1) {
			return ErrKeyOrder
		}
		low = key
	}
	if high != nil && bytes.Compare(low, high) >= 0 {
		return ErrKeyOrder
	}
	return nil
}

// Bucket splits the value of a bucket, which has at least BucketSize bytes. A small
// bucket has the root 0, and its only page lies inline.
func Bucket(value []byte) (root uint64, inline Page) { return Order.Uint64(value), value[BucketSize:] }

// VerifyInline verifies the layout and the keys of the page inside a small bucket.
func (p Page) VerifyInline() error {
	if len(p) < HeaderSize || p.Kind() != Leaf {
		return ErrKind
	}
	if end, err := p.end(); err != nil || end != uint64(len(p)) {
		return ErrLayout
	}
	return p.VerifyKeys(nil, nil)
}
