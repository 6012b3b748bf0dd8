package audit

import (
	"archive/tar"
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"coffer/ledgerchain"
)

// WriteArchive streams the snapshot as a tar archive.
func (e *Export) WriteArchive(to io.Writer) error {
	buffered := bufio.NewWriterSize(to, 64<<10)
	archive := tar.NewWriter(buffered)
	err := e.Write(func(path string, content []byte) error {
		if err := archive.WriteHeader(&tar.Header{Name: path, Mode: 0o600, Size: int64(len(content)), ModTime: time.Unix(e.Created.Unix(), 0)}); err != nil {
			return err
		}
		_, err := archive.Write(content)
		return err
	})
	if err != nil {
		return err
	}
	return errors.Join(archive.Close(), buffered.Flush())
}

// Unpack writes an archive into an empty directory, for its owner alone. It refuses one
// that is cut off, and files that no snapshot has.
func Unpack(from io.Reader, dir string) error {
	archive := tar.NewReader(from)
	for last := ""; ; {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) && last == manifestFile {
			return nil
		}
		if err != nil {
			return fmt.Errorf("the snapshot is incomplete: %w", err)
		}
		last = header.Name
		if err := unpackFile(archive, dir, last); err != nil {
			return fmt.Errorf("unpack snapshot: %w", err)
		}
	}
}

func unpackFile(content io.Reader, dir, name string) error {
	if _, err := ledgerchain.ParseTile(name); err != nil && !slices.Contains([]string{manifestFile, checkpointFile, balancesFile, sealKeyFile}, name) && !slices.Contains(plainNames.all(), name) {
		return fmt.Errorf("the archive contains %q, which is not a file of a snapshot", name)
	}
	path := filepath.Join(dir, filepath.FromSlash(name))
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	file, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(file, content)
	return errors.Join(err, file.Close())
}
