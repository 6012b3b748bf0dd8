package store

import (
	"bytes"
	"runtime/debug"

	"coffer/store/boltpage"
)

// rootRows is the pseudo-bucket that represents bbolt's root tree, whose elements are the top-level buckets.
var rootRows = &bucket{name: rootName, kind: rowBucket, seed: checksumSeed(rootName)}

// cover verifies pages before bbolt is allowed to use them. It starts at the leaf that holds key, or would hold it, and
// verifies the given number of leaves together with the branch pages above them. If wide is set, it also verifies the
// preceding leaf. A page that was verified earlier is only compared with its hash.
//
// It returns the first key after the verified leaves, or nil if nothing remains to be verified.
func (f *fileRows) cover(key []byte, leaves int, wide bool) (next []byte) {
	if f.rows == nil || f.bucket == runRows && f.base.file.soundRuns.Load() {
		return nil
	}
	defer f.catch(key)
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	isOneLeaf := leaves == 1 && !wide && f.bucket != runRows
	if isOneLeaf || f.root == 0 {
		_, next = f.leaf(key)
		return next
	}
	return f.walkFrom(key, leaves, wide)
}

func (f fileRows) walkFrom(key []byte, leaves int, wide bool) (next []byte) {
	w := f.newWalk(f.base.pages, bytes.Clone(key), leaves)
	w.wide = wide
	w.isLookup = true
	w.tick = f.base.file.tick()
	return w.run(f.root)
}

// newWalk prepares a walk over this tree that panics with a Corruption at the first damage it finds.
func (f fileRows) newWalk(p *pages, from []byte, leaves int) *walk {
	w := newWalk(p, f.seed())
	w.from = from
	w.leaves = leaves
	w.report = f.damaged
	switch {
	case f.bucket == rootRows:
		w.inner = f.base.schema.inRoot
	case f.parent:
		w.inner = f.bucket.inParent
	default:
		w.bucket = f.bucket
		w.prefix = f.hour
	}
	return w
}

// leaf returns the verified leaf that holds key, or would hold it, and the first key of the next leaf, or nil if there is
// none. The caller must defer catch, because the leaf is in the memory-mapped file and reading it can fault.
func (f *fileRows) leaf(key []byte) (leaf boltpage.Page, next []byte) {
	tick := f.base.file.tick()
	if f.root == 0 {
		f.mustKnow(f.holder, f.holderSeed, tick)
		return f.inline, nil
	}
	id, seed := f.root, f.seed()
	var low []byte
	for range maxHeight {
		page := f.mustKnow(id, seed, tick)
		if page == nil {
			f.walkFrom(key, 1, false)
			page = f.mustKnow(id, seed, tick)
		}
		if !beginsWith(page, low) {
			f.damaged(key, boltpage.At(id, boltpage.ErrKeyOrder))
		}
		if page.Kind() == boltpage.Leaf {
			return page, next
		}
		at := page.Covering(key)
		if at+1 < page.Count() {
			next = page.Key(at + 1)
		}
		low = page.Key(at)
		id = page.Child(at)
	}
	f.damaged(key, boltpage.At(id, boltpage.ErrHeight))
	return nil, nil
}

// beginsWith reports whether the page's first key is low, the key that its parent records for it. For a root, low is nil.
func beginsWith(page boltpage.Page, low []byte) bool {
	return low == nil || bytes.Equal(page.Key(0), low)
}

func (f *fileRows) mustKnow(id, seed uint64, tick uint32) boltpage.Page {
	page, err := f.base.pages.known(id, seed, tick)
	if err != nil {
		f.damaged(nil, err)
	}
	return page
}

// child opens the named bucket in a tree of buckets. If there is no such bucket, the result's rows field is nil.
func (f *fileRows) child(name []byte, declared *bucket) fileRows {
	defer f.catch(name)
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	child := fileRows{base: f.base, bucket: declared}
	leaf, _ := f.leaf(name)
	value := leaf.Value(name)
	if value == nil {
		return child
	}
	child.rows = f.rows.Bucket(name)
	child.root, child.inline = boltpage.Bucket(value)
	child.holder = leaf.ID()
	child.holderSeed = f.seed()
	return child
}

// coverTop verifies the root tree of buckets and the meta bucket, so that bbolt can safely follow their pages.
func (b *base) coverTop() {
	b.top.cover(nil, allLeaves, false)
	meta := b.top.child([]byte(metaBucket), metaRows)
	meta.cover(nil, allLeaves, false)
}
