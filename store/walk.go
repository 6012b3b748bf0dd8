package store

import (
	"bytes"
	"sync"

	"coffer/store/boltpage"
)

// walk verifies one tree of the file leaf by leaf: the layout of every page on
// the way, the order of all keys and the checksum of every row.
type walk struct {
	pages  *pages
	bucket *bucket // whose rows the leaves hold; nil for a tree of buckets
	prefix []byte  // of every key, as checksums see it: the hour of a partition

	// inner tells whose rows a bucket in a tree of buckets holds, found is told
	// of those with a tree of their own.
	inner func(name []byte) (rows *bucket, prefix []byte, err error)
	found func(name []byte, root uint64)
	// sound is told of each row that passes its checksum. It may be nil.
	sound func(of *bucket, prefix, key, sealed []byte)

	from   []byte // where to start: the leaf that covers this key
	wide   bool   // the leaf before it, too
	leaves int    // how many more may be visited, from that leaf on
	next   []byte // afterwards, the first key not covered; nil at the end
	report func(key []byte, err error)

	buffers  [maxHeight][]byte
	isLookup bool    // it may trust the pages that others have verified
	tick     uint32  // of a lookup
	seed     uint64  // of the tree
	sum      *uint64 // gets the hash of each row from the key from on; may be nil
	findings int
}

const allLeaves = -1

var walks = sync.Pool{New: func() any { return new(walk) }}

// visit verifies the pages below id, whose keys lie from low up to, but not
// including, high. It reports what is wrong and goes on beside it.
func (w *walk) visit(depth int, id uint64, low, high []byte) {
	if depth == maxHeight {
		w.fail(low, boltpage.At(id, boltpage.ErrHeight))
		return
	}
	page, isKnown, err := w.read(depth, id, low, high)
	if err != nil {
		w.fail(low, err)
		return
	}
	if !isKnown {
		w.verify(page, low)
	}
	if page.Kind() == boltpage.Leaf {
		w.visitLeaf(page, high)
		return
	}
	for i := w.start(page); i < page.Count() && w.leaves != 0; i++ {
		bound := high
		if i+1 < page.Count() {
			bound = page.Key(i + 1)
		}
		w.visit(depth+1, page.Child(i), page.Key(i), bound)
	}
}

func (w *walk) fail(key []byte, err error) {
	w.findings++
	w.report(key, err)
}

// read returns a page whose layout and keys are verified. If it is known, so are its rows.
func (w *walk) read(depth int, id uint64, low, high []byte) (page boltpage.Page, isKnown bool, err error) {
	if w.isLookup && w.bucket == runRows {
		page, err = w.pages.recallBetween(id, low, high)
		return page, true, err // Whoever uses a part of a run verifies its checksum.
	}
	if w.isLookup {
		page, err = w.pages.known(id, w.seed, w.tick)
		if err != nil || page != nil && beginsWith(page, low) {
			return page, true, err
		}
	}
	page, err = w.pages.readBetween(&w.buffers[depth], id, low, high)
	return page, false, err
}

// verify checks what a page holds. A sound page is known from then on.
func (w *walk) verify(page boltpage.Page, low []byte) {
	before := w.findings
	switch {
	case page.Kind() != boltpage.Leaf:
	case w.bucket != nil:
		w.verifyRows(page, w.bucket, w.prefix)
	default:
		w.verifyBuckets(page)
	}
	if w.findings > before || w.bucket == runRows {
		return
	}
	if err := w.pages.confirm(page, w.seed); err != nil {
		w.fail(low, err)
	}
}

// start is the child that covers from, or the one before it.
func (w *walk) start(page boltpage.Page) int {
	if w.wide {
		return max(0, page.Covering(w.from)-1)
	}
	return page.Covering(w.from)
}

func (w *walk) visitLeaf(page boltpage.Page, high []byte) {
	for i := 0; w.sum != nil && i < page.Count(); i++ {
		_, key, value := page.Item(i)
		if bytes.Compare(key, w.from) >= 0 {
			*w.sum += rowHash(w.seed, key, value)
		}
	}
	if w.leaves > 0 && (high == nil || bytes.Compare(w.from, high) < 0) {
		w.leaves--
	}
	w.next = bytes.Clone(high)
}

func (w *walk) verifyRows(page boltpage.Page, b *bucket, prefix []byte) {
	for i := range page.Count() {
		switch flags, key, value := page.Item(i); {
		case flags != boltpage.RowElement:
			w.fail(key, boltpage.ErrElement)
		case b.kind == journalBucket:
			for key, sealed := range Unpack(key, value) {
				w.verifyRow(b, nil, key, sealed)
			}
		default:
			w.verifyRow(b, prefix, key, value)
		}
	}
}

func (w *walk) verifyRow(b *bucket, prefix, key, sealed []byte) {
	if err := b.verify(prefix, key, sealed); err != nil {
		w.fail(key, err)
	} else if w.sound != nil {
		w.sound(b, prefix, key, sealed)
	}
}

func (w *walk) verifyBuckets(page boltpage.Page) {
	for i := range page.Count() {
		flags, name, value := page.Item(i)
		if flags != boltpage.BucketElement || len(value) < boltpage.BucketSize {
			w.fail(name, boltpage.ErrElement)
			continue
		}
		rows, prefix, err := w.inner(name)
		if err != nil {
			w.fail(name, err)
			continue
		}
		root, inline := boltpage.Bucket(value)
		if root != 0 {
			if w.found != nil {
				w.found(name, root)
			}
			continue
		}
		if err := inline.VerifyInline(); err != nil {
			w.fail(name, err)
			continue
		}
		w.verifyRows(inline, rows, prefix)
	}
}
