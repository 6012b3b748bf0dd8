package store

import (
	"bytes"

	"coffer/store/boltpage"
)

// proveAbsent is for a key that its leaf lacks, in a table such as that of references, where a hidden row would let
// a payment count twice. It finds a key that was damaged since the last comparison of its page: such a key lies
// next to the place where the search ends. Next is the first key behind the leaf, or nil.
func (f *fileRows) proveAbsent(key []byte, leaf boltpage.Page, next []byte) {
	at := leaf.Covering(key)
	for i := at; i < min(at+2, leaf.Count()); i++ {
		_, neighbour, sealed := leaf.Item(i)
		err := f.bucket.verify(f.hour, neighbour, sealed)
		if err != nil {
			f.damaged(neighbour, err)
		}
	}
	if at+1 < leaf.Count() || next == nil {
		return
	}
	// The key may belong to the next leaf, if a branch names the first key of that leaf wrongly.
	following, _ := f.leaf(next)
	if !bytes.Equal(following.Key(0), next) {
		f.damaged(next, boltpage.ErrKeyOrder)
	}
}
