package archivefile

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"sync"

	"github.com/klauspost/compress/zstd"
)

// Index says where the blocks of a file are and what they hold. Any goroutine may use it.
type Index struct {
	Journal     string
	First, Rows uint64

	places []byte
	starts []int64 // of each block, and of the index
}

// ReadIndex reads the index of a file of a size, which must have a SHA-256.
func ReadIndex(from io.ReaderAt, size int64, sum [sha256.Size]byte) (*Index, error) {
	tail, err := read(from, size-4, 4)
	if err != nil {
		return nil, err
	}
	length := int64(binary.BigEndian.Uint32(tail))
	if length > maxIndex {
		return nil, fmt.Errorf("%w: it does not end with an index", ErrDamaged)
	}
	index, err := read(from, size-4-length, length)
	if err != nil {
		return nil, err
	}
	x, whole := parseIndex(index)
	if sha256.Sum256(index) != sum || !whole || x.starts[len(x.starts)-1] != size-4-length {
		return nil, fmt.Errorf("%w: its index differs from the recorded one", ErrDamaged)
	}
	return x, nil
}

func parseIndex(index []byte) (x *Index, whole bool) {
	if len(index) == 0 || len(index) < 1+int(index[0])+16 {
		return nil, false
	}
	name, rest := index[1:1+int(index[0])], index[1+int(index[0]):]
	x = &Index{Journal: string(name), First: binary.BigEndian.Uint64(rest), Rows: binary.BigEndian.Uint64(rest[8:]), places: rest[16:]}
	if x.Rows > MaxRows || uint64(len(x.places)) != (x.Rows+BlockRows-1)/BlockRows*placeBytes {
		return nil, false
	}
	x.starts = []int64{int64(len(magic))}
	for at := 0; at < len(x.places); at += placeBytes {
		x.starts = append(x.starts, x.starts[len(x.starts)-1]+int64(binary.BigEndian.Uint32(x.places[at:])))
	}
	return x, true
}

var decoder = sync.OnceValues(func() (*zstd.Decoder, error) { return zstd.NewReader(nil, zstd.WithDecoderMaxMemory(maxBlock)) })

// Block returns the verified rows of a block, which are counted from the file's first.
func (x *Index) Block(from io.ReaderAt, number uint64) (rows [][]byte, err error) {
	if number >= uint64(len(x.starts)-1) {
		return nil, fmt.Errorf("the file has no block %d", number)
	}
	frame, err := read(from, x.starts[number], x.starts[number+1]-x.starts[number])
	if err != nil {
		return nil, err
	}
	if sha256.Sum256(frame) != [sha256.Size]byte(x.places[number*placeBytes+4:]) {
		return nil, fmt.Errorf("%w: block %d does not match its SHA-256", ErrDamaged, number)
	}
	d, err := decoder()
	if err != nil {
		return nil, err
	}
	block, err := d.DecodeAll(frame, nil)
	if rows = split(block); err != nil || uint64(len(rows)) != min(BlockRows, x.Rows-number*BlockRows) {
		return nil, fmt.Errorf("%w: the rows of block %d cannot be read", ErrDamaged, number)
	}
	return rows, nil
}

// split returns the rows of a block, and none if it is not made of up to BlockRows rows.
func split(block []byte) [][]byte {
	rows := make([][]byte, 0, BlockRows)
	for len(block) > 0 {
		length, n := binary.Uvarint(block)
		if n <= 0 || length > uint64(len(block)-n) || len(rows) == BlockRows {
			return nil
		}
		end := n + int(length)
		rows, block = append(rows, block[n:end:end]), block[end:]
	}
	return rows
}

func read(from io.ReaderAt, offset, length int64) ([]byte, error) {
	if offset < int64(len(magic)) || length > maxBlock {
		return nil, fmt.Errorf("%w: it is too short", ErrDamaged)
	}
	bytes := make([]byte, length)
	_, err := from.ReadAt(bytes, offset)
	if errors.Is(err, io.EOF) {
		return nil, fmt.Errorf("%w: it is too short", ErrDamaged)
	}
	return bytes, err
}
