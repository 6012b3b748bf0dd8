package banklink

import (
	"context"
	"errors"
	"io"
	"os"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/service/bank/bankcopy"
	"coffer/store"
)

// copyKey returns the fingerprint of the data key for new copies. It is empty while copies stay plain.
func copyKey(r store.Reader) string {
	versions := identity.KeyVersions(r)
	if legacyKeepsPlainCopies(r) || len(versions) == 0 {
		return ""
	}
	return versions[len(versions)-1].Fingerprint
}

func readCopyKey(ctx context.Context, reader fsm.Reader, level fsm.Level) (key string, err error) {
	err = reader.Read(ctx, level, func(v *store.View) error {
		key = copyKey(v)
		return nil
	})
	return key, err
}

// spoolCopy is spool for the content of a bank file. The key is a result of copyKey.
func (c copies) spoolCopy(key string, write func(io.Writer) error) (path string, err error) {
	if key == "" {
		return c.spool(write)
	}
	return c.spool(func(file io.Writer) error { return bankcopy.Write(file, c.keys, key, write) })
}

// open returns the content of a copy, whether or not it is encrypted.
func (c copies) open(path string) (io.ReadCloser, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	content, err := bankcopy.Open(file, c.keys)
	if err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return struct {
		io.Reader
		io.Closer
	}{content, file}, nil
}

// writing returns a function for spool that writes some bytes.
func writing(content []byte) func(io.Writer) error {
	return func(w io.Writer) error {
		_, err := w.Write(content)
		return err
	}
}
