package book

import (
	"encoding/binary"
	"hash/crc32"
	"iter"
	"slices"

	"coffer/fsm/payment"
	"coffer/store"
)

// LinesAt iterates over the statement lines of one bank account that have the given status, in import order. An empty status
// selects all lines.
func LinesAt(order store.Order, r store.Reader, tenant string, status payment.LineStatus, after store.Cursor) iter.Seq2[store.Cursor, ListedLine] {
	if status == "" {
		return listedLines.ScanIn(order, r, store.Text(tenant), after)
	}
	return linesByStatus.ScanIn(order, r, nameIn(tenant, string(status)), after)
}

// BankLines is like LinesAt for all bank accounts of a ledger together. Each bank account numbers its own lines, so the lists
// are merged by the time of import.
func BankLines(order store.Order, r store.Reader, name string, status payment.LineStatus, after store.Cursor) iter.Seq2[store.Cursor, ListedLine] {
	tenants := payment.TenantsOf(r, name)
	if len(tenants) == 1 && !isMerged(after) {
		return LinesAt(order, r, name, status, after)
	}
	return func(yield func(store.Cursor, ListedLine) bool) {
		position := parseLinePosition(after, tenants)
		heads := make([]*ListedLine, len(tenants))
		for i, tenant := range tenants {
			heads[i] = lineAfter(order, r, tenant, status, position[i])
		}
		for at := firstOf(order, heads); at >= 0; at = firstOf(order, heads) {
			position[at] = heads[at].Number
			if !yield(position.cursor(tenants), *heads[at]) {
				return
			}
			heads[at] = lineAfter(order, r, tenants[at], status, position[at])
		}
	}
}

// lineAfter returns the line that follows the one with a number, or the first line for zero. It returns nil at the end.
func lineAfter(order store.Order, r store.Reader, tenant string, status payment.LineStatus, number uint64) *ListedLine {
	var after store.Cursor
	switch {
	case number == 0:
	case status == "":
		after = store.CursorBefore(store.Uint64(number))
	default:
		after = store.CursorBefore(lineIn(tenant, number))
	}
	for _, l := range LinesAt(order, r, tenant, status, after) {
		return &l
	}
	return nil
}

// firstOf returns the index of the line that comes first, or -1 if all are nil.
func firstOf(order store.Order, lines []*ListedLine) int {
	first := -1
	for i, l := range lines {
		if l != nil && (first < 0 || (l.At < lines[first].At) == (order == store.Ascending)) {
			first = i
		}
	}
	return first
}

// linePosition has the number of the last line that was listed of each bank account, in the order of payment.TenantsOf.
type linePosition []uint64

// mergedCursor is the first byte of a cursor that holds a linePosition. No cursor of LinesAt begins with it.
const mergedCursor = 0xff

func isMerged(cursor store.Cursor) bool { return len(cursor) > 0 && cursor[0] == mergedCursor }

// cursor has a short mark of each bank account before its number, so that it stays valid when a bank account is removed.
func (p linePosition) cursor(tenants []string) store.Cursor {
	cursor := store.Cursor{mergedCursor}
	for i, number := range p {
		cursor = binary.BigEndian.AppendUint32(cursor, markOf(tenants[i]))
		cursor = binary.AppendUvarint(cursor, number)
	}
	return cursor
}

func markOf(tenant string) uint32 { return crc32.ChecksumIEEE([]byte(tenant)) }

// parseLinePosition also reads a cursor from the time when the ledger had only its main account. Such a cursor ends in the
// number of a line.
func parseLinePosition(cursor store.Cursor, tenants []string) linePosition {
	const numberBytes = 8
	position := make(linePosition, len(tenants))
	if !isMerged(cursor) {
		if len(cursor) >= numberBytes {
			position[0] = binary.BigEndian.Uint64(cursor[len(cursor)-numberBytes:])
		}
		return position
	}
	for rest := cursor[1:]; len(rest) > crc32.Size; {
		mark := binary.BigEndian.Uint32(rest)
		number, size := binary.Uvarint(rest[crc32.Size:])
		if size <= 0 {
			break
		}
		if at := slices.IndexFunc(tenants, func(tenant string) bool { return markOf(tenant) == mark }); at >= 0 {
			position[at] = number
		}
		rest = rest[crc32.Size+size:]
	}
	return position
}
