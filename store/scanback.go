package store

import (
	"bytes"
	"iter"
	"runtime/debug"
	"sort"
)

// Order is the direction of a scan.
type Order bool

// These are the two orders. A descending scan visits the keys below its cursor, or begins at the last key if the cursor is
// empty.
const (
	Ascending  Order = false
	Descending Order = true
)

// scanIn is scan in either order. It is for tables and indexes, not for journals.
func (v *View) scanIn(order Order, b *bucket, prefix []byte, after Cursor, above []item) iter.Seq2[[]byte, []byte] {
	if order == Ascending {
		return v.scan(b, prefix, after, above)
	}
	return func(yield func(key, value []byte) bool) {
		layers := v.openBackward(b, endOf(prefix, after), above)
		defer closeLayers(layers)
		for {
			key, value, ok := stepBack(layers, prefix)
			if !ok {
				return
			}
			if value != nil && !yield(key, value) {
				return
			}
		}
	}
}

// endOf returns the exclusive upper bound of a descending scan. Without a cursor, the bound sorts after all keys with the
// prefix.
func endOf(prefix []byte, before Cursor) []byte {
	end := append(bytes.Clone(prefix), before...)
	if len(before) == 0 {
		end = append(end, bytes.Repeat([]byte{0xff}, MaxKey+1)...)
	}
	return end
}

func (v *View) openBackward(b *bucket, end []byte, above []item) []layer {
	r := v.db.schema.rank(b)
	count := sort.Search(len(above), func(i int) bool { return above[i].key >= textOf(end) })
	layers := []layer{&backSlice{above[:count]}}
	for _, g := range [...]*generation{v.active, v.frozen} {
		if g.holds(r) {
			layers = append(layers, openBackTree(g, r, end))
		}
	}
	stored := v.base.rows[r]
	if stored.runs != nil {
		layers = append(layers, runLayer{stored.runs.SeekBefore(end)})
	}
	return append(layers, stored.seekBack(end))
}

// stepBack returns the largest remaining key with the prefix among all layers, and moves the layers past it. If several
// layers have that key, the value comes from the newest one.
func stepBack(layers []layer, prefix []byte) (key, value []byte, ok bool) {
	for _, l := range layers {
		k, val, more := l.peek()
		if !more || !bytes.HasPrefix(k, prefix) {
			continue
		}
		if !ok || bytes.Compare(k, key) > 0 {
			key = k
			value = val
			ok = true
		}
	}
	for _, l := range layers {
		k, _, more := l.peek()
		if ok && more && bytes.Equal(k, key) {
			l.next()
		}
	}
	return key, value, ok
}

// backSlice is the scan layer for a batch's own rows, in descending order.
type backSlice struct{ rows []item }

func (l *backSlice) peek() (key, value []byte, ok bool) {
	if len(l.rows) == 0 {
		return nil, nil, false
	}
	last := l.rows[len(l.rows)-1]
	return bytesOf(last.key), last.value, true
}
func (l *backSlice) next()  { l.rows = l.rows[:len(l.rows)-1] }
func (l *backSlice) close() {}

// openBackTree returns the scan layer for a generation's rows, in descending order.
func openBackTree(g *generation, r rank, end []byte) *treeLayer {
	l := seekTree(g, r, end)
	l.backward = true
	if l.more {
		l.move()
	} else {
		l.more = l.rows.Last()
	}
	l.settle()
	return l
}

// backFile is the scan layer for the rows in the file, in descending order. Its cursor only ever moves within verified
// leaves.
type backFile struct {
	*fileLayer
	first []byte // the first key of the current leaf; nil until it is needed
}

// seekBack starts at the last key that is before end.
func (f fileRows) seekBack(end []byte) *backFile {
	f.cover(end, 1, true)
	l := &backFile{fileLayer: f.seek(end)}
	if l.cursor == nil {
		return l
	}
	defer f.catch(nil)
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	if l.key == nil {
		l.key, l.value = l.cursor.Last()
	} else {
		l.key, l.value = l.cursor.Prev()
	}
	return l
}

// next moves to the previous row. Before the cursor leaves the current leaf, next verifies the preceding leaf.
func (l *backFile) next() {
	defer l.rows.catch(l.key)
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	if l.first == nil {
		leaf, _ := l.rows.leaf(l.key)
		l.first = leaf.Key(0)
	}
	if bytes.Compare(l.key, l.first) <= 0 {
		l.rows.cover(l.key, 1, true)
		l.first = nil
	}
	l.key, l.value = l.cursor.Prev()
}
