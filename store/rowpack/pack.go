// Package rowpack stores similar rows in little space, so that each can be read without the others.
//
// Rows of one table that have the same length mostly have the same bytes in the same places. So the rows of
// each length form a group. Its first row is stored whole, as the template. Fields name the places in which the
// other rows differ from it, and each of those rows has a record with only the bytes of the fields.
//
//	pack  = number of rows (u16) | group of each row (u8) | start of each group (u16) | groups
//	group = length of a row, number of fields, length of a record (uvarints) | template | fields | records
//	field = kind (u8) | length (u8) | place in the row (u16) | place that it repeats (u16)
//
// A pack holds nothing but bytes of its own rows, and has no checksum.
package rowpack

import (
	"bytes"
	"encoding/binary"
	"encoding/hex"
)

// MaxRows is the most rows of a pack.
const MaxRows = 1024

// The kinds of fields.
const (
	literalField = iota // The record has its bytes.
	hexField            // It is lower-case hex digits, and the record has one byte for two.
	repeatField         // It repeats earlier bytes of the same row, as a value does with its key.
)

const fieldSize = 6

// Pack is packed rows. No row unpacks to more bytes than the pack has, whatever those bytes are.
type Pack []byte

// Count is the number of rows, and 0 if the pack is malformed.
func (p Pack) Count() int {
	if len(p) < 2 || uint16At(p, 0) > min(MaxRows, len(p)-2) {
		return 0
	}
	return uint16At(p, 0)
}

// AppendRow appends row i. It reports false if the pack is malformed or has no such row.
func (p Pack) AppendRow(dst []byte, i int) (_ []byte, ok bool) { return p.AppendPrefix(dst, i, len(p)) }

// AppendPrefix is AppendRow for no more than the first length bytes of the row.
func (p Pack) AppendPrefix(dst []byte, i, length int) (_ []byte, ok bool) {
	template, fields, record, ok := p.locate(i)
	start := len(dst)
	dst = append(dst, template...)
	ok = ok && fillFields(dst[start:], fields, record, length)
	return dst[:start+min(length, len(template))], ok
}

// Length is the length of row i, and 0 if the pack is malformed or has no such row.
func (p Pack) Length(i int) int {
	template, _, _, _ := p.locate(i)
	return len(template)
}

// locate returns what row i is made of. The first row of a group has no fields.
func (p Pack) locate(i int) (template, fields, record []byte, ok bool) {
	count := p.Count()
	if i >= count {
		return nil, nil, nil, false
	}
	groupOf := p[2 : 2+count]
	startAt := 2 + count + 2*int(groupOf[i])
	if startAt+2 > len(p) || uint16At(p, startAt) > len(p) {
		return nil, nil, nil, false
	}
	group := p[uint16At(p, startAt):]
	var header [3]int
	for at := range header {
		number, size := binary.Uvarint(group)
		if size <= 0 || number > uint64(len(group)) {
			return nil, nil, nil, false
		}
		header[at] = int(number)
		group = group[size:]
	}
	rowLength, fieldCount, recordLength := header[0], header[1], header[2]
	place := bytes.Count(groupOf[:i], groupOf[i:i+1])
	fieldsEnd := rowLength + fieldCount*fieldSize
	recordEnd := fieldsEnd + place*recordLength
	if recordEnd > len(group) {
		return nil, nil, nil, false
	}
	if place == 0 {
		return group[:rowLength], nil, nil, true
	}
	return group[:rowLength], group[rowLength:fieldsEnd], group[recordEnd-recordLength : recordEnd], true
}

// fillFields makes a copy of the template the row of a record, at least up to a length.
func fillFields(row, fields, record []byte, upTo int) (ok bool) {
	for ; len(fields) >= fieldSize; fields = fields[fieldSize:] {
		kind, length, at := fields[0], int(fields[1]), uint16At(fields, 2)
		switch {
		case at+length > len(row):
			return false
		case at >= upTo:
			return true
		case kind == literalField && length <= len(record):
			copy(row[at:], record[:length])
			record = record[length:]
		case kind == hexField && length/2 <= len(record):
			hex.Encode(row[at:], record[:length/2])
			record = record[length/2:]
		case kind == repeatField && uint16At(fields, 4)+length <= at:
			copy(row[at:at+length], row[uint16At(fields, 4):])
		default:
			return false
		}
	}
	return true
}

func uint16At(b []byte, at int) int { return int(binary.BigEndian.Uint16(b[at:])) }
