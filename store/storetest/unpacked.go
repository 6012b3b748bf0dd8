// Package storetest lets tests search the files of a node for text that must not be in them.
package storetest

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"os"
	"slices"

	"coffer/store"
	"coffer/store/boltpage"
	"coffer/store/rowpack"
)

// Searchable returns the content of any file, followed by the rows that are compressed or packed in it if it is
// a state.db. It follows no tree, so it covers free pages too, and the file may be in use.
func Searchable(content []byte) []byte {
	all := slices.Clip(content)
	file := boltpage.File{Bytes: bytes.NewReader(content), PageSize: os.Getpagesize()}
	file.High = uint64(len(content) / file.PageSize)
	var buffer []byte
	for id := range file.High {
		page, _, err := file.Node(&buffer, id, true)
		if err == nil && page.Kind() == boltpage.Leaf {
			all = appendLeaf(all, page)
		}
	}
	return all
}

func appendLeaf(dst []byte, leaf boltpage.Page) []byte {
	for i := range leaf.Count() {
		flags, key, value := leaf.Item(i)
		if flags == boltpage.RowElement {
			dst = AppendRows(dst, key, value)
			continue
		}
		if len(value) < boltpage.BucketSize {
			continue
		}
		if _, inline := boltpage.Bucket(value); inline.VerifyInline() == nil {
			dst = appendLeaf(dst, inline)
		}
	}
	return dst
}

// AppendRows appends the rows that one stored value holds, be it of a table, of a journal or of a sorted run.
func AppendRows(dst, key, value []byte) []byte {
	for _, row := range store.Unpack(key, value) {
		dst = append(dst, row...)
	}
	const seriesAt = 8 // See package runs for the form of a part.
	if len(key) <= seriesAt || key[seriesAt] != 'r' || len(value) < 2 {
		return dst
	}
	header := 2 + int(binary.BigEndian.Uint16(value)) + crc32.Size
	pack := rowpack.Pack(value[min(header, len(value)):])
	for i := range pack.Count() {
		dst, _ = pack.AppendRow(dst, i) // A value that is no pack gives nothing, or bytes that do no harm.
	}
	return dst
}
