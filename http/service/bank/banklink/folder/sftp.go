package folder

import (
	"bufio"
	"cmp"
	"errors"
	"io"
	"io/fs"
	"net"
	"os"
	"slices"

	"github.com/pkg/sftp"
)

// chunkBytes is how much of a file one exchange carries. Its packets travel together, which hides the latency.
const chunkBytes = 256 << 10

// packetBytes is the largest read that the library makes as one request, which it repeats until it has all bytes.
const packetBytes = 32 << 10

// server is the file system of an SFTP server.
type server struct {
	connection
	client *sftp.Client
}

// ask is an exchange that has an argument and a result.
func ask[In, Out any](s *server, call func(In) (Out, error), in In) (out Out, err error) {
	err = s.exchange(func() (err error) {
		out, err = call(in)
		return err
	})
	return out, err
}

func (s *server) stat(path string) (fs.FileInfo, error)   { return ask(s, s.client.Stat, path) }
func (s *server) lstat(path string) (fs.FileInfo, error)  { return ask(s, s.client.Lstat, path) }
func (s *server) list(path string) ([]fs.FileInfo, error) { return ask(s, s.client.ReadDir, path) }

func (s *server) open(path string, _ fs.FileInfo) (io.ReadCloser, error) {
	file, err := ask(s, s.client.Open, path)
	if err != nil {
		return nil, err
	}
	from := &download{server: s, file: file, maxBytes: chunkBytes}
	return struct {
		io.Reader
		io.Closer
	}{bufio.NewReaderSize(from, chunkBytes), from}, nil
}

func (s *server) create(path string) (io.WriteCloser, error) {
	to := upload{server: s}
	err := s.exchange(func() (err error) {
		to.file, err = s.client.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL)
		return err
	})
	return to, err
}

// rename prefers the extension, because OpenSSH does the plain rename in two steps: it links, and then unlinks.
func (s *server) rename(from, to string) error {
	rename := s.client.Rename
	_, isOffered := s.client.HasExtension("posix-rename@openssh.com")
	if isOffered {
		rename = s.client.PosixRename
	}
	return s.exchange(func() error { return rename(from, to) })
}

func (s *server) remove(path string) error {
	return s.exchange(func() error { return s.client.Remove(path) })
}

// close cannot fail, since every file has been closed with an answer of its own.
func (s *server) close() error {
	s.end(net.ErrClosed)
	_ = s.client.Close()
	return nil
}

type download struct {
	server   *server
	file     *sftp.File
	maxBytes int // of one exchange
}

// Read believes the end of a file only if no byte came with it. A server may answer with fewer bytes
// than were asked for, and the library takes that for the end when it reads several packets at once.
func (d *download) Read(p []byte) (int, error) {
	n, err := ask(d.server, d.file.Read, p[:min(len(p), d.maxBytes)])
	if n > 0 && errors.Is(err, io.EOF) {
		d.maxBytes = packetBytes
		return n, nil
	}
	return n, err
}

func (d *download) Close() error { return d.server.exchange(d.file.Close) }

type upload struct {
	server *server
	file   *sftp.File
}

func (u upload) Write(p []byte) (written int, err error) {
	for chunk := range slices.Chunk(p, chunkBytes) {
		n, err := ask(u.server, u.file.Write, chunk)
		written += n
		if err != nil {
			return written, err
		}
	}
	return written, nil
}

func (u upload) Close() error {
	err := u.server.exchange(u.sync)
	return cmp.Or(err, u.server.exchange(u.file.Close))
}

// sync does nothing at a server that cannot sync.
func (u upload) sync() error {
	err := u.file.Sync()
	status, isStatus := errors.AsType[*sftp.StatusError](err)
	if isStatus && status.FxCode() == sftp.ErrSSHFxOpUnsupported {
		return nil
	}
	return err
}
