package snapshot

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"

	"coffer/store"
	"coffer/store/osfile"
)

// ErrNoSpace is returned when a copy of the state would not fit on the disk.
var ErrNoSpace = errors.New("there is not enough disk space for a copy of the state")

// spooled is a finished stream in a file that is gone when it is closed.
type spooled struct {
	*os.File
	summary Summary
}

// Close removes the file where it could not be removed before.
func (s *spooled) Close() error {
	err := s.File.Close()
	if keepsOpenFiles {
		err = errors.Join(err, os.Remove(s.Name()))
	}
	return err
}

// keepsOpenFiles tells that an open file cannot be removed.
const keepsOpenFiles = runtime.GOOS == "windows"

// spool flushes and copies the state to a file at a rate of our own, so that
// its pages are not pinned while a slow peer reads.
func (c *Config) spool(ctx context.Context, rate Pace, progress func(done, total int64)) (_ *spooled, err error) {
	if err := ask(c.Distrust); err != nil {
		return nil, err
	}
	if err := c.DB.Flush(); err != nil {
		return nil, fmt.Errorf("flush before a snapshot: %w", err)
	}
	e, err := c.DB.Export()
	if err != nil {
		return nil, err
	}
	defer e.Close()
	used, err := e.Used()
	if err != nil {
		return nil, err
	}
	if err := c.roomFor(used); err != nil {
		return nil, err
	}
	file, err := os.CreateTemp(c.Dir, "spool-")
	if err != nil {
		return nil, fmt.Errorf("spool the snapshot: %w", err)
	}
	s := &spooled{File: file}
	defer func() {
		if err != nil {
			err = errors.Join(err, s.Close())
		}
	}()
	// From here on a crash leaves nothing behind; on Windows Clean removes it.
	if !keepsOpenFiles {
		if err := os.Remove(file.Name()); err != nil {
			return nil, fmt.Errorf("spool the snapshot: %w", err)
		}
	}
	s.summary, err = c.write(ctx, file, e, used, rate, progress)
	if err != nil {
		return nil, err
	}
	if err := ask(c.Distrust); err != nil {
		return nil, err
	}
	if _, err := file.Seek(0, io.SeekStart); err != nil {
		return nil, fmt.Errorf("spool the snapshot: %w", err)
	}
	return s, nil
}

func (c *Config) write(ctx context.Context, to io.Writer, e *store.Export, used int64, rate Pace, progress func(done, total int64)) (Summary, error) {
	to = &roomWriter{to: to, config: c, room: used}
	if progress != nil {
		to = &meter{to: to, tell: func(done int64) { progress(done, max(done, used)) }}
	}
	buffered := bufio.NewWriterSize(to, 1<<20)
	summary, err := writeAtRate(ctx, buffered, e, c.Source, rate)
	if err != nil {
		return Summary{}, err
	}
	if err := buffered.Flush(); err != nil {
		return Summary{}, fmt.Errorf("spool the snapshot: %w", err)
	}
	return summary, nil
}

// roomWriter asks for more room once a stream outgrows its estimate. That is rare, but
// a stream has a checksum for each row, which packed runs leave out.
type roomWriter struct {
	to     io.Writer
	config *Config
	room   int64 // that is known to be left
}

func (w *roomWriter) Write(b []byte) (int, error) {
	const margin = 16 << 20
	w.room -= int64(len(b))
	if w.room < 0 {
		if err := w.config.roomFor(int64(len(b)) + margin); err != nil {
			return 0, err
		}
	}
	return w.to.Write(b)
}

// roomFor makes sure that so many bytes fit.
func (c *Config) roomFor(bytes int64) error {
	free, err := osfile.Free(c.Dir)
	if c.free != nil {
		free, err = c.free()
	}
	if err != nil {
		return fmt.Errorf("ask for free space: %w", err)
	}
	if free < bytes {
		return fmt.Errorf("%w: it needs %d bytes, %d are free", ErrNoSpace, bytes, free)
	}
	return nil
}

// meter tells how much went through.
type meter struct {
	to   io.Writer
	done int64
	tell func(int64)
}

func (m *meter) Write(b []byte) (int, error) {
	n, err := m.to.Write(b)
	m.done += int64(n)
	m.tell(m.done)
	return n, err
}

// ask calls an optional function of the Config.
func ask(optional func() error) error {
	if optional == nil {
		return nil
	}
	return optional()
}
