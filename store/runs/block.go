package runs

import (
	"bytes"
	"encoding/binary"
)

// blockSize is the most that a block with several rows takes in the file, with its key. bbolt
// puts two such values into a leaf, and then they fill two pages of 4 KiB.
const blockSize = 4<<10 - 24

// block is sorted rows in the plain form. Its payload is the rows, each as the length of its key (u16), its key and
// its value; then where each row starts (u16); then their number (u16). The end of a series has
// no payload.
type block struct {
	rows   []byte
	starts []byte
}

// parseBlock splits a payload that has passed its checksum.
func parseBlock(payload []byte) (b block, ok bool) {
	if len(payload) < 2 {
		return block{}, len(payload) == 0
	}
	countAt := len(payload) - 2
	startsAt := countAt - 2*int(binary.BigEndian.Uint16(payload[countAt:]))
	if startsAt < 0 {
		return block{}, false
	}
	return block{rows: payload[:startsAt], starts: payload[startsAt:countAt]}, true
}

func (b *block) count() int { return len(b.starts) / 2 }

// start is where row i begins, and the end of the rows if i is their number.
func (b *block) start(i int) int {
	if i == b.count() {
		return len(b.rows)
	}
	return int(binary.BigEndian.Uint16(b.starts[2*i:]))
}

func (b *block) key(i int) []byte {
	row := b.rows[b.start(i):]
	end := 2 + int(binary.BigEndian.Uint16(row))
	return row[2:end:end]
}

func (b *block) row(i int) (key, value []byte) {
	key = b.key(i)
	end := b.start(i + 1)
	return key, b.rows[b.start(i)+2+len(key) : end : end]
}

// search returns the place of the first row that is not before key, and whether it has that key.
func (b *block) search(key []byte) (at int, found bool) {
	low, high := 0, b.count()
	for low < high {
		middle := (low + high) / 2
		order := bytes.Compare(b.key(middle), key)
		if order == 0 {
			return middle, true
		}
		if order < 0 {
			low = middle + 1
		} else {
			high = middle
		}
	}
	return low, false
}

// without returns the payload of a block that lacks the rows from one place up to, but not including, another.
func (b *block) without(from, to int) []byte {
	var rest block
	for i := range b.count() {
		if i < from || i >= to {
			rest.add(b.row(i))
		}
	}
	return rest.payload()
}

// add appends a row to a block that is being built.
func (b *block) add(key, value []byte) {
	b.starts = binary.BigEndian.AppendUint16(b.starts, uint16(len(b.rows)))
	b.rows = binary.BigEndian.AppendUint16(b.rows, uint16(len(key)))
	b.rows = append(b.rows, key...)
	b.rows = append(b.rows, value...)
}

// payloadSizeWith is the size that the payload would have with one more row.
func (b *block) payloadSizeWith(key, value []byte) int {
	return len(b.rows) + 2 + len(key) + len(value) + len(b.starts) + 2 + 2
}

// payload ends a block that was built, and leaves it empty. The result is good until the next add.
func (b *block) payload() []byte {
	if b.count() == 0 {
		return nil
	}
	payload := append(b.rows, b.starts...) //nolint:gocritic // The block takes this memory back below.
	payload = binary.BigEndian.AppendUint16(payload, uint16(b.count()))
	b.rows = payload[:0]
	b.starts = b.starts[:0]
	return payload
}
