package archivefile

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"hash"
	"io"

	"github.com/klauspost/compress/zstd"
)

// Writer makes a file. After an error the file is of no use.
type Writer struct {
	to      io.Writer
	whole   hash.Hash
	encoder *zstd.Encoder
	journal string
	first   uint64
	rows    uint64
	bytes   int64
	block   []byte // rows that are not compressed yet
	frame   []byte
	places  []byte
}

// NewWriter begins a file whose first row has a number in a journal.
func NewWriter(to io.Writer, journal string, first uint64) (*Writer, error) {
	if len(journal) > 255 {
		return nil, fmt.Errorf("the name of journal %s is too long", journal)
	}
	encoder, err := zstd.NewWriter(nil, zstd.WithEncoderConcurrency(1), zstd.WithEncoderCRC(false))
	if err != nil {
		return nil, err
	}
	w := &Writer{to: to, whole: sha256.New(), encoder: encoder, journal: journal, first: first}
	return w, w.write([]byte(magic))
}

// Add appends the next row.
func (w *Writer) Add(row []byte) error {
	if w.rows == MaxRows || len(w.block)+len(row) > maxBlock/2 {
		return errors.New("the file would have too many rows, or a block would be too large")
	}
	w.block = append(binary.AppendUvarint(w.block, uint64(len(row))), row...)
	if w.rows++; w.rows%BlockRows != 0 {
		return nil
	}
	return w.endBlock()
}

// Finish writes the index. The caller makes the file durable.
func (w *Writer) Finish() (Sums, error) {
	if len(w.block) > 0 {
		if err := w.endBlock(); err != nil {
			return Sums{}, err
		}
	}
	index := append([]byte{byte(len(w.journal))}, w.journal...)
	index = append(binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(index, w.first), w.rows), w.places...)
	sums := Sums{Index: sha256.Sum256(index)}
	err := w.write(binary.BigEndian.AppendUint32(index, uint32(len(index))))
	sums.Bytes, sums.File = w.bytes, [sha256.Size]byte(w.whole.Sum(nil))
	return sums, err
}

func (w *Writer) endBlock() error {
	w.frame, w.block = w.encoder.EncodeAll(w.block, w.frame[:0]), w.block[:0]
	sum := sha256.Sum256(w.frame)
	w.places = append(binary.BigEndian.AppendUint32(w.places, uint32(len(w.frame))), sum[:]...)
	return w.write(w.frame)
}

func (w *Writer) write(bytes []byte) error {
	w.whole.Write(bytes)
	w.bytes += int64(len(bytes))
	_, err := w.to.Write(bytes)
	return err
}
