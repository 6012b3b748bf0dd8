package store

import (
	"bytes"

	"coffer/store/boltpage"
)

// proveAbsent confirms that a key which was not found in its leaf is really absent. It guards tables such as the table of
// references, where a row hidden by damage would let a payment count twice.
//
// A key that was damaged since its page was last compared with its hash would lie next to the position where the search
// ended, so proveAbsent verifies the checksums of the rows there. The argument next is the first key after the leaf, or nil.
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
	// If a branch page holds a wrong first key for the next leaf, the search ended one leaf too early and the key may be
	// there.
	following, _ := f.leaf(next)
	if !bytes.Equal(following.Key(0), next) {
		f.damaged(next, boltpage.ErrKeyOrder)
	}
}
