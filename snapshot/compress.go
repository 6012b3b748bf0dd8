package snapshot

import (
	"errors"
	"fmt"
	"sync"

	"github.com/klauspost/compress/zstd"
)

// firstCompressed is the first state-machine version whose streams have compressed frames. The header is never compressed,
// so an earlier release rejects the stream because of its version before it reaches a compressed frame.
const firstCompressed = 5

// maxUnpacked limits the decompressed size of a frame, in bytes. The rare frame that exceeds it, because it ends with a long
// row, is stored uncompressed.
const maxUnpacked = 1 << 20

var errCompressed = errors.New("a block of data cannot be decompressed")

// compressor compresses each frame of rows independently. The zero value leaves all frames uncompressed.
type compressor struct {
	encoder *zstd.Encoder
	buffer  []byte
}

// newCompressor returns the compressor for one stream of a state-machine version. It uses only the
// caller's goroutine, and its output depends on nothing but the rows and this program.
func newCompressor(version uint32) (compressor, error) {
	if version < firstCompressed {
		return compressor{}, nil
	}
	encoder, err := zstd.NewWriter(nil,
		zstd.WithEncoderLevel(zstd.SpeedFastest),
		zstd.WithEncoderConcurrency(1),
		zstd.WithWindowSize(maxUnpacked),
		zstd.WithEncoderCRC(false), // The frame has a checksum, and so has each row in it.
	)
	return compressor{encoder: encoder}, err
}

// frameOf returns the kind and payload of the frame for the encoded rows. It compresses them only if that makes them
// shorter. The payload is valid until the next call.
func (c *compressor) frameOf(rows []byte) (kind byte, payload []byte) {
	if c.encoder == nil || len(rows) > maxUnpacked {
		return rowsFrame, rows
	}
	c.buffer = c.encoder.EncodeAll(rows, c.buffer[:0])
	if len(c.buffer) >= len(rows) {
		return rowsFrame, rows
	}
	return compressedFrame, c.buffer
}

// sharedDecoder is used by all readers concurrently. It limits both the window and the output to maxUnpacked, whatever sizes
// a frame declares.
var sharedDecoder = sync.OnceValues(func() (*zstd.Decoder, error) {
	return zstd.NewReader(nil, zstd.WithDecoderMaxMemory(maxUnpacked))
})

// decompress returns the 1 to maxUnpacked bytes that a compressed frame holds. It overwrites buffer.
func decompress(payload, buffer []byte) ([]byte, error) {
	decoder, err := sharedDecoder()
	if err != nil {
		return nil, err
	}
	rows, err := decoder.DecodeAll(payload, buffer[:0])
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errCompressed, err)
	}
	if len(rows) == 0 || len(rows) > maxUnpacked {
		return nil, fmt.Errorf("%w: it holds %d bytes", errCompressed, len(rows))
	}
	return rows, nil
}
