package runs

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"sort"

	"coffer/store/rowpack"
)

// storedBlock is a part with rows in either form. The payload of a packed block is a rowpack.Pack of the rows
// that a plain block would have, without their checksums.
type storedBlock struct {
	part
	blocks series
	count  int

	plain block
	pack  rowpack.Pack // nil in a plain block
	seed  uint32
}

func (r *Run) blocksIn(file File) series { return series{file: file, run: r.ID, kind: rowKind} }

// blockOf opens a part of the run that has passed its checksum.
func (r *Run) blockOf(file File, p part) storedBlock {
	b := storedBlock{part: p, blocks: r.blocksIn(file), seed: r.Seed}
	var ok bool
	if r.Packed && len(p.payload) > 0 {
		b.pack = p.payload
		b.count = b.pack.Count()
		ok = b.count > 0
	} else {
		b.plain, ok = parseBlock(p.payload)
		b.count = b.plain.count()
	}
	if !ok {
		b.damaged()
	}
	return b
}

func (b *storedBlock) damaged() { b.blocks.file.Damaged(b.blocks.keyOf(&b.part), errBlock) }

// usualRowSize is the largest row that a search unpacks on its stack.
const usualRowSize = 1024

// search returns the place of the first row that is not before key, and whether it has that key.
func (b *storedBlock) search(key []byte) (at int, found bool) {
	if b.pack == nil {
		return b.plain.search(key)
	}
	var room [usualRowSize]byte
	return sort.Find(b.count, func(i int) int {
		row, ok := b.pack.AppendPrefix(room[:0], i, 2+len(key)+1) // One more byte tells a longer key.
		if !ok || len(row) < 2 {
			b.damaged()
		}
		return bytes.Compare(key, row[2:min(len(row), keyEnd(row))])
	})
}

// row returns row i as it was given to the run. It may append to room, and returns that.
func (b *storedBlock) row(i int, room []byte) (key, value, used []byte) {
	if b.pack == nil {
		key, value = b.plain.row(i)
		return key, value, room
	}
	used = b.unpack(room, i)
	used = binary.BigEndian.AppendUint32(used, crc32.Update(b.seed, castagnoli, used[len(room)+2:]))
	key, value = splitRow(used[len(room):])
	return key, value, used
}

// roomFor is how many bytes row appends.
func (b *storedBlock) roomFor(i int) int {
	if b.pack == nil {
		return 0
	}
	return b.pack.Length(i) + crc32.Size
}

// unpack appends row i of a packed block.
func (b *storedBlock) unpack(dst []byte, i int) []byte {
	extended, ok := b.pack.AppendRow(dst, i)
	row := extended[len(dst):]
	if !ok || len(row) < 2 || keyEnd(row) > len(row) {
		b.damaged()
	}
	return extended
}

// sizeBefore is the bytes of the keys and values before a row, as they were given to the run.
func (b *storedBlock) sizeBefore(end int) (size int64) {
	if b.pack == nil {
		return int64(b.plain.start(end) - 2*end)
	}
	for i := range end {
		size += int64(b.pack.Length(i) - 2 + crc32.Size)
	}
	return size
}

// putWithout stores the block without the rows from one place up to, but not including, another. The others
// are packed anew, so no template keeps a byte of those. It returns the last part that it has stored.
func (b *storedBlock) putWithout(to writableSeries, from, end int) part {
	p := b.part
	if b.pack == nil || end-from == b.count {
		p.payload = b.plain.without(from, end)
		to.put(p)
		return p
	}
	var rest pendingRows
	for i := range b.count {
		if i < from || i >= end {
			rest.memory = b.unpack(rest.memory, i)
			rest.ends = append(rest.ends, len(rest.memory))
		}
	}
	for {
		payload, count := rest.pack(rowpack.MaxSize)
		if count == len(rest.ends) {
			p.payload = payload
			to.put(p)
			return p
		}
		// Fewer rows may get other fields, so nothing promises that they fit into one pack again.
		high := rest.drop(count)
		to.put(part{low: p.low, high: high, payload: payload})
		p.low = high
	}
}

func keyEnd(row []byte) int { return 2 + int(binary.BigEndian.Uint16(row)) }

func splitRow(row []byte) (key, value []byte) {
	end := keyEnd(row)
	return row[2:end:end], row[end:len(row):len(row)]
}
