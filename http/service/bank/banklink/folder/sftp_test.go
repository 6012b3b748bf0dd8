package folder

import (
	"bytes"
	"context"
	"io"
	"net"
	"testing"

	"github.com/pkg/sftp"
)

// shortReads serves the file large, and gives at most so many bytes for each request.
type shortReads int

func (s shortReads) Fileread(*sftp.Request) (io.ReaderAt, error) { return s, nil }

func (s shortReads) ReadAt(p []byte, offset int64) (int, error) {
	return bytes.NewReader(large).ReadAt(p[:min(len(p), int(s))], offset)
}

func TestAShortReadIsNotTheEndOfAFile(t *testing.T) {
	for _, size := range []shortReads{1000, 16 << 10, packetBytes - 1, packetBytes} {
		near, far := net.Pipe()
		go func() { _ = sftp.NewRequestServer(far, sftp.Handlers{FileGet: size}).Serve() }()
		client, err := sftp.NewClientPipe(near, near)
		check(t, err)
		s := &server{client: client}
		s.ctx, s.end = context.WithCancelCause(t.Context())

		file, err := s.open("/statement", nil)
		check(t, err)
		content, err := io.ReadAll(file)
		if err != nil || !bytes.Equal(content, large) {
			t.Errorf("reads of %d bytes give %d of %d, %v", size, len(content), len(large), err)
		}
		check(t, s.close())
	}
}
