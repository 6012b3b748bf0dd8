package store

import (
	"bytes"
	"encoding/binary"
	"iter"
	"math"
	"runtime/debug"
	"slices"

	"coffer/store/rowpack"
)

// A busy journal is stored in blocks: bbolt pays for each key, and makes a system
// call for each leaf. Blocks are no part of the state. Rows that reach the file
// a few at a time, or are large, stand under their own keys.
const (
	blockRows   = 32            // from a multiple of it on
	blockHeader = 2 * blockRows // where each row ends, as u16
	blockMark   = 0xff          // ends the key, behind the number of the last row
)

// block is its header, then its rows, sealed. Their checksums vouch for header and key.
type block []byte

// blockKey is the key of the block that would hold a row.
func blockKey(sequence uint64) []byte {
	return append(binary.BigEndian.AppendUint64(make([]byte, 0, 9), sequence|(blockRows-1)), blockMark)
}

// blockStart returns the number of the first row, if key is that of a block.
func blockStart(key []byte) (first uint64, ok bool) {
	if len(key) != 9 || key[8] != blockMark || key[7]%blockRows != blockRows-1 {
		return 0, false
	}
	return binary.BigEndian.Uint64(key) - (blockRows - 1), true
}

// pack returns the block of so many sealed rows, nil if they are too large.
func pack(rows *[blockRows][]byte) block { return appendBlock(nil, rows) }

// appendBlock appends that block, and returns nil if the rows are too large.
func appendBlock(dst []byte, rows *[blockRows][]byte) []byte {
	size := blockSize(rows)
	if size > math.MaxUint16 {
		return nil
	}
	start := len(dst)
	dst = slices.Grow(dst, size)[:start+blockHeader]
	for i, row := range rows {
		dst = append(dst, row...)
		binary.BigEndian.PutUint16(dst[start+2*i:], uint16(len(dst)-start))
	}
	return dst
}

func blockSize(rows *[blockRows][]byte) int {
	size := blockHeader
	for _, row := range rows {
		size += len(row)
	}
	return size
}

// row returns a sealed row. Where the header is damaged it is empty, and so fails its checksum.
func (b block) row(sequence uint64) []byte {
	if len(b) < blockHeader || b.end(blockRows-1) != len(b) {
		return []byte{}
	}
	place, start := sequence%blockRows, blockHeader
	if place > 0 {
		start = b.end(place - 1)
	}
	end := b.end(place)
	if start > end || end > len(b) {
		return []byte{}
	}
	return b[start:end:end]
}

func (b block) end(place uint64) int { return int(binary.BigEndian.Uint16(b[2*place:])) }

// packed is the rows under one key of a journal's bbolt bucket. It has none for a single row.
type packed struct {
	first, rows uint64
	form        journalForm
	bytes       []byte // a block, an expanded bundle, or what follows packedMark

	section    []byte // of a compressed block: the one that was expanded last
	sectionEnd uint64 // the number behind its rows; 0 before the first
}

func packedUnder(key, value []byte) packed {
	rest, isMarked := bytes.CutPrefix(value, []byte(packedMark))
	if first, ok := blockStart(key); ok {
		if isMarked {
			return packed{first: first, rows: blockRows, form: compressedBlocks, bytes: rest}
		}
		return packed{first: first, rows: blockRows, form: plainBlocks, bytes: value}
	}
	if first, ok := bundleStart(key); ok {
		if isMarked {
			return packed{first: first, rows: bundleRows, form: packedBundles, bytes: rest}
		}
		return packed{first: first, rows: bundleRows, form: compressedBundles, bytes: expand(value, bundleLimit)}
	}
	return packed{}
}

func (p *packed) has(sequence uint64) bool { return sequence-p.first < p.rows }

// isReady reports whether row would leave p as it is, so that goroutines may share it.
func (p *packed) isReady(sequence uint64) bool {
	return p.form != compressedBlocks || p.sectionEnd == (sequence|(sectionRows-1))+1
}

// prepare makes p ready for a row that it has.
func (p *packed) prepare(sequence uint64) {
	if !p.isReady(sequence) {
		p.section = expandSection(p.bytes, sequence)
		p.sectionEnd = (sequence | (sectionRows - 1)) + 1
	}
}

// row returns a sealed row, which later calls leave alone. One that cannot be unpacked is empty.
func (p *packed) row(sequence uint64) []byte {
	switch p.form {
	case compressedBlocks:
		p.prepare(sequence)
		return sizedAt(p.section, sequence%sectionRows)
	case compressedBundles:
		return bundle(p.bytes).block(sequence).row(sequence)
	case packedBundles:
		row, ok := rowpack.Pack(p.bytes).AppendRow([]byte{}, int(sequence%bundleRows))
		if !ok {
			return []byte{}
		}
		return row
	default:
		return block(p.bytes).row(sequence)
	}
}

// Unpack visits the sealed rows under one key of a journal's bbolt bucket: one, or
// those of a block or a bundle. Each key is good until the next.
func Unpack(key, value []byte) iter.Seq2[[]byte, []byte] {
	return func(yield func(key, sealed []byte) bool) {
		p := packedUnder(key, value)
		if p.rows == 0 {
			yield(key, value)
			return
		}
		own := make([]byte, 8)
		for place := range p.rows {
			binary.BigEndian.PutUint64(own, p.first+place)
			if !yield(own, p.row(p.first+place)) {
				return
			}
		}
	}
}

// putTail appends rows to the bucket of a journal.
func putTail(to *summedTree, t tail, form journalForm) error {
	to.rows.FillPercent = appendFill
	for len(t.rows) > 0 {
		key, value, count := t.front(form)
		if err := to.Put(key, value); err != nil {
			return err
		}
		t = tail{t.first + uint64(count), t.rows[count:]}
	}
	return nil
}

// front is what the file gets next, and how many rows that are.
func (t tail) front(form journalForm) (key, value []byte, count int) {
	if form.unitRows() == bundleRows && t.first%bundleRows == 0 && len(t.rows) >= bundleRows {
		if value := form.bundleOf((*[bundleRows][]byte)(t.rows)); value != nil {
			return bundleKey(t.first), value, bundleRows
		}
	}
	if t.first%blockRows == 0 && len(t.rows) >= blockRows {
		if b := form.blockOf((*[blockRows][]byte)(t.rows)); b != nil {
			return blockKey(t.first), b, blockRows
		}
	}
	return journalKey(t.first), t.rows[0], 1
}

// putRewritten replaces a row in the bucket of a journal by one that is not longer.
func putRewritten(to *summedTree, journal *bucket, version uint32, sequence uint64, sealed []byte) error {
	for _, under := range [][]byte{blockKey(sequence), bundleKey(sequence)} {
		before := to.rows.Get(under)
		if before == nil {
			continue
		}
		var t tail
		for key, row := range Unpack(under, before) {
			journal.mustOpen(key, row) // a damaged header could keep erased bytes in a neighbour
			t.rows = append(t.rows, row)
		}
		t.rows[sequence%uint64(len(t.rows))] = sealed
		_, value, _ := t.front(journal.journalForm(max(version, bundleVersion)))
		return to.Put(under, value)
	}
	return to.Put(journalKey(sequence), sealed)
}

// journalRow reads one sealed row of a journal from the file, nil for none. The block
// is remembered, since most readers ask for a neighbour next.
func (b *base) journalRow(r rank, sequence uint64) []byte {
	stored := &b.rows[r]
	defer stored.catch(nil) // A packed bundle is unpacked from the mapped file.
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	if last := b.blocks[r].Load(); last != nil && last.has(sequence) && last.isReady(sequence) {
		return last.row(sequence)
	}
	if found := stored.packedWith(sequence); found != nil {
		b.blocks[r].Store(found)
		return found.row(sequence)
	}
	sealed, _ := stored.get(journalKey(sequence))
	return sealed
}

// packedWith returns the bundle or block that holds a row, or nil. It looks their keys up, because
// a cursor would also compare the neighbouring leaves with their hashes, and those of a journal are large.
// The caller defers catch.
func (f *fileRows) packedWith(sequence uint64) *packed {
	keys := [][]byte{bundleKey(sequence), blockKey(sequence)}
	if f.bucket.chained {
		keys = keys[1:]
	}
	for _, key := range keys {
		if value, found := f.get(key); found {
			rows := packedUnder(key, value)
			rows.prepare(sequence)
			return &rows
		}
	}
	return nil
}
