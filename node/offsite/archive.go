package offsite

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"hash"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"coffer/node/exit"
	"coffer/node/offsite/place"
	"coffer/store"
	"coffer/store/archivefile"
	"coffer/store/osfile"
)

const archiveFolder = "archive"

func archiveName(file string) string { return archiveFolder + "/" + file }

// noHeader is that of an archive file, whose name and record say all about it.
type noHeader struct{}

// ArchiveFiles lists the names of the archive files that the store has.
func (s *Store) ArchiveFiles(ctx context.Context) (map[string]bool, error) {
	names := map[string]bool{}
	err := s.list(ctx, archiveFolder, "", func(name string) { names[name] = true })
	return names, err
}

// PutArchive uploads a file unless the store has it, and reads it back. A file that is damaged on the
// disk is not stored.
func (s *Store) PutArchive(ctx context.Context, disk *store.ArchiveDisk, f store.ArchiveFile) error {
	err := s.readArchive(ctx, f, io.Discard)
	if !errors.Is(err, place.ErrMissing) {
		return err
	}
	content := &verified{from: disk.Reader(ctx, f), file: f, sum: sha256.New()}
	err = s.create(ctx, archiveName(f.Name()), &noHeader{}, content)
	if content.err != nil {
		return &store.ArchiveError{File: f.Name(), Err: content.err}
	}
	if err != nil && !errors.Is(err, place.ErrExists) {
		return err
	}
	return s.readArchive(ctx, f, io.Discard)
}

// CheckArchive reads a whole file of the store, and compares it with its record.
func (s *Store) CheckArchive(ctx context.Context, f store.ArchiveFile) error {
	return s.readArchive(ctx, f, io.Discard)
}

// ReplaceArchive is PutArchive for a file in which CheckArchive has found damage. It deletes that file only if the disk has a sound copy.
func (s *Store) ReplaceArchive(ctx context.Context, disk *store.ArchiveDisk, f store.ArchiveFile, damage error) error {
	_, err := disk.Verify(ctx, f, nil)
	if err != nil {
		return &store.ArchiveError{File: f.Name(), Err: err}
	}
	err = s.makeRoom(ctx, archiveName(f.Name()), damage)
	if err != nil {
		return err
	}
	return s.PutArchive(ctx, disk, f)
}

func (s *Store) readArchive(ctx context.Context, f store.ArchiveFile, to io.Writer) error {
	name := archiveName(f.Name())
	o, err := s.open(ctx, name, &noHeader{})
	if err != nil {
		return err
	}
	defer o.Close()
	_, err = io.Copy(to, VerifiedArchive(o, f))
	if errors.Is(err, archivefile.ErrDamaged) {
		return s.Damaged(name, err)
	}
	return err
}

// VerifiedArchive reads the content of an archive file. If that differs from the file's record, the reader ends with an
// error that wraps archivefile.ErrDamaged.
func VerifiedArchive(content io.Reader, f store.ArchiveFile) io.Reader {
	return &verified{from: content, file: f, sum: sha256.New()}
}

// verified fails in place of io.EOF if the bytes are not those of a file's record.
type verified struct {
	from io.Reader
	file store.ArchiveFile
	sum  hash.Hash
	err  error
}

func (v *verified) Read(to []byte) (int, error) {
	count, err := v.from.Read(to)
	v.sum.Write(to[:count])
	if err == io.EOF && [sha256.Size]byte(v.sum.Sum(nil)) != v.file.SHA256 {
		err = fmt.Errorf("%w: its SHA-256 checksum differs from the recorded one", archivefile.ErrDamaged)
	}
	if err != io.EOF {
		v.err = err
	}
	return count, err
}

// FetchArchive puts a file into a directory, unless that has a file of its name and size. It replaces
// nothing, because the directory may be that of a running cluster.
func (s *Store) FetchArchive(ctx context.Context, f store.ArchiveFile, dir string) error {
	return PlaceArchive(ctx, f, dir, func(to io.Writer) error { return s.readArchive(ctx, f, to) })
}

// PlaceArchive is FetchArchive for a file whose content comes from fill.
func PlaceArchive(ctx context.Context, f store.ArchiveFile, dir string, fill func(io.Writer) error) error {
	_, err := store.NewArchiveDisk(dir).Present(ctx, f)
	switch {
	case err == nil, errors.Is(err, store.ErrSuperseded):
		return nil
	case errors.Is(err, archivefile.ErrDamaged):
		return exit.Refused("archive file %s is damaged: remove the file and run the command again, which fetches it anew", filepath.Join(dir, f.Name()))
	case !errors.Is(err, fs.ErrNotExist):
		return err
	}
	path := filepath.Join(dir, f.Name())
	file, err := os.CreateTemp(dir, f.Name()+".*"+osfile.Unfinished)
	if err != nil {
		return fmt.Errorf("fetch the archive: %w", err)
	}
	err = fill(file)
	if err == nil {
		err = errors.Join(file.Chmod(0o400), file.Sync())
	}
	err = errors.Join(err, file.Close())
	if err == nil {
		err = os.Rename(file.Name(), path)
	}
	if err != nil {
		return errors.Join(err, os.Remove(file.Name()))
	}
	return osfile.SyncDir(dir)
}
