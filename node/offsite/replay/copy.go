package replay

import (
	"errors"
	"io"
	"os"

	"coffer/store"
)

// OpenCopy begins a replay with a copy of a stopped node's state file, which has the given stamp and record.
// There must be no file at o.Path.
func OpenCopy(o Options, path string, stamp []byte, applied store.Applied) (*Replay, error) {
	r, err := Open(o)
	if err != nil || applied.Index == 0 {
		return r, err
	}
	file := r.File()
	file.Stamp = stamp
	err = copyFile(path, o.Path)
	if err == nil {
		err = store.Relabel(file, r.File().Stamp, applied)
	}
	if err != nil {
		return nil, err
	}
	return Open(o)
}

func copyFile(from, to string) (err error) {
	source, err := os.Open(from)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, source.Close()) }()
	target, err := os.OpenFile(to, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(target, source)
	return errors.Join(err, target.Sync(), target.Close())
}
