package offsite

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"math"

	"coffer/store"
)

// The limits of a segment. One may exceed MaxSegmentBytes by its last entry.
const (
	MaxSegmentBytes   = 8 << 20
	MaxSegmentEntries = 16 << 10
)

// Kind says what a segment records.
type Kind uint8

// The kinds of segment. Only Entries has any.
const (
	Entries Kind = iota + 1
	Start        // a run begins at Last: shipping began, entries were truncated, or a site took over
	Ended        // the end mark of the epoch's own leader, which has shipped all that it acknowledged
	ShutOut      // the end mark that a take-over wrote, because that leader did not
)

// Unknown is After and Last of an end mark that follows no readable segment.
const Unknown = math.MaxUint64

// Header describes a segment.
type Header struct {
	Kind  Kind   `cbor:"1,keyasint"`
	After uint64 `cbor:"2,keyasint"` // the index before its first entry
	Last  uint64 `cbor:"3,keyasint"` // the index of its last entry; After if it has none
	// Before and Digest are the machine's digests at After and at Last. A node remembers only recent ones,
	// so they may be zero inside a backlog. Each digest covers all earlier entries, so the next one checks those.
	Before [32]byte   `cbor:"4,keyasint"`
	Digest [32]byte   `cbor:"5,keyasint"`
	Time   store.Time `cbor:"6,keyasint"` // the leader's clock at Last
	// Term is that of the entry Last, and TermBegan when the state says that it began, or 0. They tell
	// two histories apart whose digests are forgotten.
	Term      uint64     `cbor:"7,keyasint"`
	TermBegan store.Time `cbor:"8,keyasint"`
	Run       Run        `cbor:"9,keyasint"`
}

// Run is where the run of a segment begins.
type Run struct {
	Segment uint64 `cbor:"1,keyasint"` // the number of its Start
	Index   uint64 `cbor:"2,keyasint"`
	// Origin is the earlier epoch whose state at Index a take-over went on with, and otherwise 0.
	Origin uint32 `cbor:"3,keyasint"`
}

// IsEnd reports whether the segment is an end mark.
func (h *Header) IsEnd() bool { return h.Kind == Ended || h.Kind == ShutOut }

// Next returns the header of a segment without entries that follows this one.
func (h *Header) Next(kind Kind) Header {
	next := *h
	next.Kind = kind
	next.After = h.Last
	next.Before = h.Digest
	return next
}

// Entry is an entry of the Raft log that the machine applies.
type Entry struct {
	Index        uint64 `cbor:"1,keyasint"`
	Term         uint64 `cbor:"2,keyasint"`
	IsMembership bool   `cbor:"3,keyasint,omitempty"`
	Data         []byte `cbor:"4,keyasint"`
}

// Segment is one object of the log.
type Segment struct {
	Header
	Entries []Entry
}

type segmentBody struct {
	Entries []Entry `cbor:"1,keyasint,omitempty"`
}

func logFolder(epoch uint32) string { return fmt.Sprintf("log/%d", epoch) }

func padded(number uint64) string { return fmt.Sprintf("%012d", number) }

// SegmentName is the name of a segment in the store. Numbers begin at 1 in each epoch.
func SegmentName(epoch uint32, number uint64) string { return logFolder(epoch) + "/" + padded(number) }

// PutSegment stores a segment, or returns place.ErrExists. After any other error it may be stored too.
func (s *Store) PutSegment(ctx context.Context, epoch uint32, number uint64, segment *Segment) error {
	body := store.Encode(&segmentBody{Entries: segment.Entries})
	return s.create(ctx, SegmentName(epoch, number), &segment.Header, bytes.NewReader(body))
}

// SegmentHeader reads what a segment says about itself.
func (s *Store) SegmentHeader(ctx context.Context, epoch uint32, number uint64) (Header, error) {
	var h Header
	err := s.readHeader(ctx, SegmentName(epoch, number), &h)
	return h, err
}

// Segment reads and authenticates a whole segment.
func (s *Store) Segment(ctx context.Context, epoch uint32, number uint64) (*Segment, error) {
	var segment Segment
	name := SegmentName(epoch, number)
	o, err := s.open(ctx, name, &segment.Header)
	if err != nil {
		return nil, err
	}
	defer o.Close()
	encoded, err := io.ReadAll(io.LimitReader(o, 4*MaxSegmentBytes))
	if err != nil {
		return nil, err
	}
	var body segmentBody
	err = o.decode(encoded, &body)
	if err != nil {
		return nil, err
	}
	segment.Entries = body.Entries
	if !segment.isInOrder() {
		return nil, s.Damaged(name, errors.New("the segment's log entries do not match its header"))
	}
	return &segment, nil
}

func (s *Segment) isInOrder() bool {
	index := s.After
	for _, e := range s.Entries {
		if e.Index <= index {
			return false
		}
		index = e.Index
	}
	return index == s.Last
}
