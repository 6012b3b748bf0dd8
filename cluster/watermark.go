package cluster

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"path/filepath"

	"github.com/hashicorp/raft"
)

const (
	watermarkName  = "raft.end"
	watermarkTitle = "coffer raft end\n"
	cutTitle       = "coffer raft cut\n" // in its place, and as long, for an exact end
	watermarkSize  = len(watermarkTitle) + 16 + checksumSize
)

// logEnd is an entry that a log had durably. By raft's log matching, a log with an entry of that index and term has all
// that came before it. Term 0 stands for any.
type logEnd struct {
	index, term uint64
	exact       bool // the log was cut here, and nothing was appended since
}

// watermark notes beside raft.db how far its log reaches. bbolt checks nothing but its meta pages: a page number that lost a
// bit can make a log end early without a trace, or show an older one; so does a copy from before. The watermark is never ahead
// of what is durable in the log, so a log that does not reach it has lost entries. It is not synced when it rises: a power
// cut may leave an older one, which shows less and never too much.
//
// Entries that were cut off stay in free pages, where a damaged page number can find them. So from a cut to the next append
// the watermark is exact. After that their terms tell the two logs apart (termbounds.go).
type watermark struct {
	file *os.File
	cut  *logEnd // not nil while the disk may hold an exact end; guarded by logStore.appending

	end    logEnd // what was noted last; guarded like cut, as are the bounds
	bounds termBounds
}

func openWatermark(dir string) (*watermark, error) {
	end, err := readWatermark(dir)
	if err != nil {
		return nil, err
	}
	bounds, err := readTermBounds(dir)
	if err != nil {
		return nil, err
	}
	file, err := os.OpenFile(filepath.Join(dir, watermarkName), os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, fmt.Errorf("open the file that records where raft.db ends: %w", err)
	}
	// Whatever was read, the disk may hold an exact end: the last process may have died in release, before the sync.
	return &watermark{file: file, cut: &end, end: end, bounds: bounds}, nil
}

// readWatermark returns what was noted, the zero end for nothing or for a watermark that cannot be read.
func readWatermark(dir string) (end logEnd, err error) {
	file, err := os.Open(filepath.Join(dir, watermarkName))
	if errors.Is(err, os.ErrNotExist) {
		return logEnd{}, nil
	}
	if err != nil {
		return logEnd{}, fmt.Errorf("read the file that records where raft.db ends: %w", err)
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	mark := make([]byte, watermarkSize)
	if _, err := io.ReadFull(file, mark); err == io.EOF || err == io.ErrUnexpectedEOF {
		return logEnd{}, nil
	} else if err != nil {
		return logEnd{}, fmt.Errorf("read the file that records where raft.db ends: %w", err)
	}
	body, sum := mark[:watermarkSize-checksumSize], mark[watermarkSize-checksumSize:]
	title := string(body[:len(watermarkTitle)])
	if (title != watermarkTitle && title != cutTitle) || binary.BigEndian.Uint32(sum) != crc32.Checksum(body, castagnoli) {
		return logEnd{}, nil
	}
	numbers := body[len(watermarkTitle):]
	return logEnd{binary.BigEndian.Uint64(numbers), binary.BigEndian.Uint64(numbers[8:]), title == cutTitle}, nil
}

// advance notes entries that were appended, once they are durable. Without a file it does nothing.
func (m *watermark) advance(logs []*raft.Log) error {
	if m == nil {
		return nil
	}
	m.bounds = m.bounds.extend(m.end, logs)
	newest := logs[len(logs)-1]
	return m.raise(logEnd{index: newest.Index, term: newest.Term})
}

// raise notes the newest entry once it is durable. Without a file it does nothing.
func (m *watermark) raise(end logEnd) error {
	if m == nil {
		return nil
	}
	title := watermarkTitle
	if end.exact {
		title = cutTitle
	}
	mark := binary.BigEndian.AppendUint64(append(make([]byte, 0, sectorSize), title...), end.index)
	mark = binary.BigEndian.AppendUint64(mark, end.term)
	mark = binary.BigEndian.AppendUint32(mark, crc32.Checksum(mark, castagnoli))
	if m.end = end; end.term != 0 { // an end without a term fits other logs too, so no bounds are tied to it
		mark = m.bounds.appendTo(mark)
	}
	if _, err := m.file.WriteAt(mark, 0); err != nil {
		return fmt.Errorf("note the end of the raft log: %w", err)
	}
	return nil
}

// lower notes, durably, that entries behind last may be deleted from now on; 0 means all of them.
func (m *watermark) lower(last uint64) error {
	if m == nil {
		return nil
	}
	m.cut, m.bounds = nil, m.bounds.upTo(last)
	return m.persist(logEnd{index: last})
}

// pin notes that the log ends exactly with this entry, once the cut is durable. A crash before leaves what lower noted.
func (m *watermark) pin(index, term uint64) error {
	if m == nil {
		return nil
	}
	m.cut = &logEnd{index: index, term: term, exact: true}
	return m.raise(*m.cut)
}

// release notes, durably, that the log may grow again. Only the first append after a start or a cut pays for it.
func (m *watermark) release() error {
	if m == nil || m.cut == nil {
		return nil
	}
	if err := m.persist(logEnd{index: m.cut.index, term: m.cut.term}); err != nil {
		return err
	}
	m.cut = nil
	return nil
}

func (m *watermark) persist(end logEnd) error {
	if err := m.raise(end); err != nil {
		return err
	}
	if err := m.file.Sync(); err != nil {
		return fmt.Errorf("note the end of the raft log: %w", err)
	}
	return nil
}

func (m *watermark) close() error {
	if m == nil {
		return nil
	}
	return m.file.Close()
}
