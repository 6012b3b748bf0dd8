package folder

import (
	"cmp"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"coffer/store/osfile"
)

// local is the file system of this machine.
type local struct{}

func (local) stat(path string) (fs.FileInfo, error)  { return os.Stat(path) }
func (local) lstat(path string) (fs.FileInfo, error) { return os.Lstat(path) }
func (local) remove(path string) error               { return os.Remove(path) }
func (local) close() error                           { return nil }

func (local) list(path string) ([]fs.FileInfo, error) {
	dir, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer func() { _ = dir.Close() }()
	entries, err := dir.Readdir(MaxFiles + 1)
	if err == io.EOF {
		return nil, nil
	}
	return entries, err
}

// open reads only the file that was seen. Whoever writes to the folder may have put a link or a pipe in its place.
func (local) open(path string, seen fs.FileInfo) (io.ReadCloser, error) {
	file, err := os.OpenFile(path, os.O_RDONLY|syscall.O_NONBLOCK, 0)
	if err != nil {
		return nil, err
	}
	opened, err := file.Stat()
	if err != nil || !opened.Mode().IsRegular() || !os.SameFile(seen, opened) {
		_ = file.Close()
		return nil, cmp.Or(err, errors.New("the bank's file was replaced while it was being opened"))
	}
	return file, nil
}

// create lets the group read the file, since the program that carries it to the bank is usually another user.
func (local) create(path string) (io.WriteCloser, error) {
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o640)
	return durableFile{file}, err
}

func (local) rename(from, to string) error {
	err := os.Rename(from, to)
	if err != nil {
		return err
	}
	return osfile.SyncDir(filepath.Dir(to))
}

// durableFile has its content and its name on the disk once it is closed.
type durableFile struct{ *os.File }

func (f durableFile) Close() error {
	err := f.Sync()
	err = cmp.Or(err, f.File.Close())
	if err != nil {
		return err
	}
	return osfile.SyncDir(filepath.Dir(f.Name()))
}
