package rowpack

import (
	"bytes"
	"encoding/binary"
	"math"
)

const (
	maxFieldLength = math.MaxUint8
	// minHexLength is the shortest hex field that is worth its time.
	minHexLength = 8
	// repeatProbe is how many bytes the search for a repetition looks for.
	repeatProbe = 4
)

// group is the rows of one length while they are packed.
type group struct {
	rows  [][]byte
	taken int // how many of them the pack has room for

	differs      []byte // is 0 in the places where all rows agree
	fields       []field
	recordLength int
}

type field struct {
	kind             byte
	at, length, from int
}

// reset keeps the memory of the group, and lets go of that of its rows.
func (g *group) reset() {
	clear(g.rows)
	*g = group{rows: g.rows[:0], differs: g.differs[:0], fields: g.fields[:0]}
}

// findFields covers each place in which two rows differ with a field.
func (g *group) findFields() {
	g.differs = append(g.differs, make([]byte, len(g.rows[0]))...)
	for _, row := range g.rows[1:] {
		markDifferences(g.differs, g.rows[0], row)
	}
	for at := 0; at < len(g.differs); {
		if g.differs[at] == 0 {
			at++
			continue
		}
		f := g.fieldAt(at)
		g.fields = append(g.fields, f)
		at += f.length
		switch f.kind {
		case literalField:
			g.recordLength += f.length
		case hexField:
			g.recordLength += f.length / 2
		}
	}
}

func markDifferences(differs, a, b []byte) {
	order := binary.LittleEndian
	a, b = a[:len(differs)], b[:len(differs)]
	at := 0
	for ; at+8 <= len(differs); at += 8 {
		word := differs[at : at+8]
		order.PutUint64(word, order.Uint64(word)|(order.Uint64(a[at:at+8])^order.Uint64(b[at:at+8])))
	}
	for ; at < len(differs); at++ {
		differs[at] |= a[at] ^ b[at]
	}
}

// fieldAt chooses the field that begins at a place in which rows differ.
func (g *group) fieldAt(at int) field {
	length := g.differingLength(at)
	if length*(len(g.rows)-1) > 4*fieldSize {
		if repeat, found := g.repeatAt(at, min(length, repeatProbe)); found {
			return repeat
		}
	}
	if even := length &^ 1; even >= minHexLength && g.areHex(at, even) {
		return field{kind: hexField, at: at, length: even}
	}
	return field{kind: literalField, at: at, length: length}
}

// differingLength is how far the rows differ from a place on. It spans equal bytes that cost less than another field.
func (g *group) differingLength(at int) (length int) {
	maxGap := fieldSize / (len(g.rows) - 1)
	for i, bits := range g.differs[at:min(len(g.differs), at+maxFieldLength)] {
		if bits != 0 {
			length = i + 1
		} else if i-length >= maxGap {
			break
		}
	}
	return length
}

// repeatAt looks for at least so many earlier bytes that every row repeats at a place.
func (g *group) repeatAt(at, least int) (_ field, found bool) {
	sample := g.rows[len(g.rows)-1]
	from := bytes.Index(sample[:at], sample[at:at+least])
	if from < 0 {
		return field{}, false
	}
	length := min(at-from, len(sample)-at, maxFieldLength)
	for _, row := range g.rows {
		if !bytes.Equal(row[from:from+length], row[at:at+length]) {
			length = 0
			for row[from+length] == row[at+length] {
				length++
			}
		}
		if length < least {
			return field{}, false
		}
	}
	return field{kind: repeatField, at: at, length: length, from: from}, true
}

const notHex = 0xff

// hexValues has the value of each lower-case hex digit, and notHex for other bytes.
var hexValues = func() (values [256]byte) {
	for c := range values {
		values[c] = notHex
	}
	for value, c := range "0123456789abcdef" {
		values[c] = byte(value)
	}
	return values
}()

func (g *group) areHex(at, length int) bool {
	for _, row := range g.rows {
		for _, c := range row[at : at+length] {
			if hexValues[c] == notHex {
				return false
			}
		}
	}
	return true
}

// appendTo appends the stored form of the rows that were taken.
func (g *group) appendTo(dst []byte) []byte {
	if g.taken == 1 {
		g.fields = g.fields[:0]
		g.recordLength = 0
	}
	dst = binary.AppendUvarint(dst, uint64(len(g.rows[0])))
	dst = binary.AppendUvarint(dst, uint64(len(g.fields)))
	dst = binary.AppendUvarint(dst, uint64(g.recordLength))
	dst = append(dst, g.rows[0]...)
	for _, f := range g.fields {
		dst = append(dst, f.kind, byte(f.length))
		dst = binary.BigEndian.AppendUint16(dst, uint16(f.at))
		dst = binary.BigEndian.AppendUint16(dst, uint16(f.from))
	}
	for _, row := range g.rows[1:g.taken] {
		dst = g.appendRecord(dst, row)
	}
	return dst
}

func (g *group) appendRecord(dst, row []byte) []byte {
	for i := range g.fields {
		f := &g.fields[i]
		switch f.kind {
		case literalField:
			dst = append(dst, row[f.at:f.at+f.length]...)
		case hexField:
			for digits := row[f.at : f.at+f.length]; len(digits) >= 2; digits = digits[2:] {
				dst = append(dst, hexValues[digits[0]]<<4|hexValues[digits[1]])
			}
		}
	}
	return dst
}
