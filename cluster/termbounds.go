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

// termBounds are the entries on both sides of the newest changes of term in the log, oldest first.
//
// The end of the log alone does not expose every entry that was cut off. Once the log has grown again, a damaged page
// number or a lost write can bring an old leaf back into its middle, with sound checksums and the right indexes. Only the
// terms of such entries are wrong. A start checks that terms never fall among the entries that it replays, so if the
// bounds have their terms, all entries between them have theirs too.
//
// The bounds follow the watermark in its file, and their checksum covers it. A release that knows only the watermark
// ignores them, and invalidates them when it moves it. Should it write the same watermark again, they still hold: two
// logs that share an entry of one index and term share all entries before it.
type termBounds []logEnd

// readTermBounds returns the bounds that belong to the present watermark, and none if they cannot be decoded.
func readTermBounds(dir string) (termBounds, error) {
	file, err := os.Open(filepath.Join(dir, watermarkName))
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read the log's watermark: %w", err)
	}
	content, err := io.ReadAll(io.LimitReader(file, sectorSize)) // A damaged file may have any length.
	if err = errors.Join(err, file.Close()); err != nil {
		return nil, fmt.Errorf("read the log's watermark: %w", err)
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

// boundsSum covers the watermark and the bounds. It skips the watermark's own checksum, which would cancel the watermark.
func boundsSum(content []byte) uint32 {
	sum := crc32.Checksum(content[:watermarkSize-checksumSize], castagnoli)
	return crc32.Update(sum, castagnoli, content[watermarkSize:boundsEnd])
}

// extend adds the changes of term that logs bring. The previous end may be older than the entry before logs,
// as after a power cut, and its term may be unknown.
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

// with adds one bound, and forgets the oldest if there is no room.
func (b termBounds) with(bound logEnd) termBounds {
	if bound.term == 0 || len(b) > 0 && b[len(b)-1].index == bound.index {
		return b
	}
	return append(b[max(0, len(b)+1-maxTermBounds):], bound)
}

// upTo drops the bounds behind entry last.
func (b termBounds) upTo(last uint64) termBounds {
	return slices.DeleteFunc(b, func(bound logEnd) bool { return bound.index > last })
}
