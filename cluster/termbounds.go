package cluster

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"path/filepath"
	"slices"

	"github.com/hashicorp/raft"
)

const (
	boundSize = 16 // u64 index, u64 term
	// maxTermBounds is how many bounds fit into one sector with the watermark. A change of term takes up to two.
	maxTermBounds = (sectorSize - watermarkSize - checksumSize) / boundSize
	boundsEnd     = watermarkSize + maxTermBounds*boundSize
)

// termBounds holds the index and term of the entries on both sides of the log's most recent term changes, oldest first.
//
// The watermark records only the end of the log, which is not enough to detect every entry that was once truncated and has
// come back. After the log has grown again, a damaged page number or a lost write can bring an old leaf back into its
// middle, with valid checksums and the right indexes. Only the terms of such entries are wrong. At startup the node checks
// that terms never decrease among the entries that it replays. So if the entries at the bounds have their recorded terms,
// all entries between them have the right terms too.
//
// The bounds are stored after the watermark in the same file, and their checksum also covers the watermark. A release that
// knows only the watermark ignores the bounds, and invalidates their checksum when it moves the watermark. If that release
// writes the same watermark again, the bounds are still correct, because two logs that share an entry with the same index
// and term also share all entries before it.
type termBounds []logEnd

// readTermBounds returns the bounds that belong to the present watermark, and none if they cannot be decoded.
func readTermBounds(dir string) (termBounds, error) {
	file, err := os.Open(filepath.Join(dir, watermarkName))
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read the file that records where raft.db ends: %w", err)
	}
	content, err := io.ReadAll(io.LimitReader(file, sectorSize)) // A damaged file may have any length.
	if err = errors.Join(err, file.Close()); err != nil {
		return nil, fmt.Errorf("read the file that records where raft.db ends: %w", err)
	}
	return decodeTermBounds(content), nil
}

func decodeTermBounds(content []byte) (bounds termBounds) {
	if len(content) < boundsEnd+checksumSize || binary.BigEndian.Uint32(content[boundsEnd:]) != boundsSum(content) {
		return nil
	}
	for slot := range slices.Chunk(content[watermarkSize:boundsEnd], boundSize) {
		if index := binary.BigEndian.Uint64(slot); index > 0 {
			bounds = append(bounds, logEnd{index: index, term: binary.BigEndian.Uint64(slot[8:])})
		}
	}
	return bounds
}

// appendTo appends the bounds to the bytes of a watermark.
func (b termBounds) appendTo(mark []byte) []byte {
	if len(b) == 0 {
		return mark
	}
	for _, bound := range b {
		mark = binary.BigEndian.AppendUint64(mark, bound.index)
		mark = binary.BigEndian.AppendUint64(mark, bound.term)
	}
	mark = append(mark, make([]byte, boundsEnd-len(mark))...)
	return binary.BigEndian.AppendUint32(mark, boundsSum(mark))
}

// boundsSum returns the CRC of the watermark and the bounds. It skips the watermark's own CRC, because including that would
// cancel out the watermark's contribution to the result.
func boundsSum(content []byte) uint32 {
	sum := crc32.Checksum(content[:watermarkSize-checksumSize], castagnoli)
	return crc32.Update(sum, castagnoli, content[watermarkSize:boundsEnd])
}

// extend adds the bounds for the term changes in logs, which are being appended after previous. After a power cut, for
// example, previous may be older than the entry just before logs. Its term may also be unknown, which is given as 0.
func (b termBounds) extend(previous logEnd, logs []*raft.Log) termBounds {
	for _, log := range logs {
		next := logEnd{index: log.Index, term: log.Term}
		if previous.index > 0 && previous.term != next.term {
			b = b.with(previous).with(next)
		}
		previous = next
	}
	return b
}

// with appends one bound, and drops the oldest if the list is full. It skips a bound that has no term or repeats the last
// index.
func (b termBounds) with(bound logEnd) termBounds {
	if bound.term == 0 || len(b) > 0 && b[len(b)-1].index == bound.index {
		return b
	}
	return append(b[max(0, len(b)+1-maxTermBounds):], bound)
}

// upTo removes the bounds whose index is greater than last.
func (b termBounds) upTo(last uint64) termBounds {
	return slices.DeleteFunc(b, func(bound logEnd) bool { return bound.index > last })
}
