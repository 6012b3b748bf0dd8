package store

import (
	"errors"

	"coffer/store/boltpage"
)

var (
	errLostCommit = errors.New("the last write to the file is missing from it")
	errLostWrite  = errors.New("the pages of the last write do not hold what was written")
)

// flushed describes a committed flush, so that its pages can be checked.
type flushed struct {
	before *base
	added  uint64 // see sumWriter
}

// check verifies a committed flush, and records the hashes of the pages that it wrote. The rows in those pages must add up
// to the rows in the pages that they replace, plus the changes of the flush. Without this comparison, a page that was
// damaged during the flush would be trusted from now on.
func (f *flushed) check(after *base) {
	if after.tx.ID() != f.before.tx.ID()+1 {
		after.top.damaged(nil, errLostCommit)
	}
	written := changedPages{in: after, other: f.before, areNew: true}
	replaced := changedPages{in: f.before, other: after}
	if written.sum()-replaced.sum() != f.added {
		after.top.damaged(nil, errLostWrite)
	}
}

// changedPages are the pages that one transaction uses and another one does not, apart from those of the sorted runs.
type changedPages struct {
	in, other *base
	areNew    bool
}

func (c changedPages) sum() uint64 { return c.sumBelow(c.in.top, c.in.top.root, 0) }

func (c changedPages) has(id uint64) bool { return id >= c.other.pages.High || c.other.free.has(id) }

func (c changedPages) sumBelow(tree fileRows, id uint64, depth int) (sum uint64) {
	if !c.has(id) {
		return 0
	}
	page, err := c.in.pages.mappedPage(id)
	if depth == 3*maxHeight { // A partition lies below two trees of buckets.
		err = boltpage.At(id, boltpage.ErrHeight)
	}
	if err != nil {
		tree.damaged(nil, err)
	}
	if c.areNew {
		c.in.pages.sumOf(id).hash.Store(pageHash(page, tree.seed()))
	} else {
		tree.mustKnow(id, tree.seed(), noTick)
	}
	if page.Kind() == boltpage.Leaf {
		return c.sumOfLeaf(tree, page, depth)
	}
	for i := range page.Count() {
		if c.has(page.Child(i)) {
			sum += c.sumBelow(tree, page.Child(i), depth+1)
		}
	}
	return sum
}

func (c changedPages) sumOfLeaf(tree fileRows, page boltpage.Page, depth int) (sum uint64) {
	if tree.bucket == metaRows {
		return 0 // readSums checks the meta rows separately.
	}
	seed := tree.seed()
	for i := range page.Count() {
		flags, key, value := page.Item(i)
		if flags == boltpage.RowElement {
			sum += rowHash(seed, key, value)
		} else {
			sum += c.sumOfBucket(tree, key, value, depth)
		}
	}
	return sum
}

func (c changedPages) sumOfBucket(parent fileRows, name, value []byte, depth int) uint64 {
	tree := fileRows{base: c.in, bucket: parent.bucket, hour: name}
	if parent.bucket == rootRows {
		tree = fileRows{base: c.in, bucket: c.in.schema.named(name)}
	}
	if tree.bucket == nil {
		parent.damaged(name, errUnknownBucket)
	}
	root, inline := boltpage.Bucket(value)
	switch {
	case tree.bucket == runRows:
		return 0
	case root == 0:
		return c.sumOfLeaf(tree, inline, depth)
	}
	return c.sumBelow(tree, root, depth+1)
}

// freePages returns the pages that a transaction does not use.
func (p *pages) freePages() (pageSet, error) {
	ids, err := p.FreePages()
	free := newPageSet(p.High)
	for _, id := range ids {
		free.add(id)
	}
	return free, err
}
