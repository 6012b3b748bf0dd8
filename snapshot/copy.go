package snapshot

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"

	"coffer/store"
)

// Copy is the canonical stream of one state, held in a temporary file that is removed when the Copy is closed.
type Copy struct {
	Summary Summary

	file *spooled
	rate Pace
}

// Copy writes the current state to a temporary file, limited to Config.BackupPace. Unlike Backup, it provides the stream's
// Summary before the stream is read, and it does not keep an operator from making a backup at the same time.
func (v *Virtual) Copy(ctx context.Context) (*Copy, error) {
	file, err := v.config.spool(ctx, v.config.BackupPace, nil)
	if err != nil {
		return nil, fmt.Errorf("copy the state: %w", err)
	}
	return &Copy{Summary: file.summary, file: file, rate: v.config.BackupPace}, nil
}

// Reader returns a reader for the stream from its start, limited to Config.BackupPace.
func (c *Copy) Reader(ctx context.Context) io.Reader {
	whole := io.NewSectionReader(c.file, 0, c.Summary.Bytes)
	return io.TeeReader(untilDone(ctx, whole), paced(ctx, io.Discard, c.rate))
}

// Close removes the file.
func (c *Copy) Close() error { return c.file.Close() }

// Donate writes the current state to a temporary file, without a rate limit, for a cluster member whose own state is
// damaged. It returns the stream and its length.
func (v *Virtual) Donate(ctx context.Context) (io.ReadCloser, int64, error) {
	file, err := v.config.spool(ctx, unpaced, nil)
	if err != nil {
		return nil, 0, fmt.Errorf("copy the state: %w", err)
	}
	return file, file.summary.Bytes, nil
}

// Load builds a state file from a stream, and keeps the log position that the stream records, so that a log can be replayed
// on top of it. The file is built in o.Dir and verified, and then replaces the file at path. After an error or a crash, the
// file at path is unchanged.
func Load(ctx context.Context, from io.Reader, path string, stamp []byte, o Verification) (Summary, error) {
	_, err := Clean(o.Dir)
	if err != nil {
		return Summary{}, err
	}
	aside := filepath.Join(o.Dir, stateFile)
	p := &plan{
		options:   store.Options{Path: aside, Schema: o.Schema, Stamp: stamp},
		source:    Source{Sums: o.Sums},
		newest:    o.Newest,
		check:     o.Check,
		admit:     func(h Header) (store.Applied, error) { return h.applied(), nil },
		progress:  o.Progress.bytes("read"),
		checkRoom: o.CheckRoom,
	}
	summary, err := p.build(untilDone(ctx, from))
	if err != nil {
		return Summary{}, err
	}
	err = moveInto(aside, path)
	if err != nil {
		_, left := Clean(o.Dir)
		return Summary{}, errors.Join(err, left)
	}
	return summary, nil
}

// Describe returns the header that a stream of the state in v would have, with an empty cluster id.
func Describe(v *store.View) (Header, error) {
	chain, err := chainOf(v)
	return newHeader("", v.Applied(), chain), err
}
