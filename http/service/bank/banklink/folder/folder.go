// Package folder reads and writes one directory, on this machine or at an SFTP server. It never creates
// the directory. No error names a file, because a bank may put personal data into a name.
package folder

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"path"
	"slices"
	"strings"
	"time"
)

// MaxFiles is how many entries a folder may have for List.
const MaxFiles = 100_000

// Access is what SFTP needs. A directory on this machine needs none of it.
type Access struct {
	HostKey    string // the only key that the server may have, as in an authorized_keys file
	PrivateKey []byte // in PEM, without a passphrase
	Dial       func(ctx context.Context, network, address string) (net.Conn, error)
}

// File is a regular file in a folder. SFTP gives its time in whole seconds.
type File struct {
	Name     string
	Size     int64
	Modified time.Time
}

// Folder is an open directory, for one goroutine at a time.
type Folder struct {
	ctx   context.Context
	path  string
	files fileSystem
}

// fileSystem is this machine or a server. Its paths have forward slashes.
type fileSystem interface {
	stat(path string) (fs.FileInfo, error)
	lstat(path string) (fs.FileInfo, error)
	list(path string) ([]fs.FileInfo, error)
	open(path string, seen fs.FileInfo) (io.ReadCloser, error)
	create(path string) (io.WriteCloser, error) // The file must be new. Closing syncs it.
	rename(from, to string) error
	remove(path string) error
	close() error
}

// Intercept runs each step that reaches, lists, reads, creates, writes, renames or removes. Only a program that is built for
// fault tests replaces it, so that they can strike right before and after a step.
var Intercept = func(step string, do func() error) error { return do() }

// Open reaches a folder, which must exist. Once ctx has ended, no further step begins, and a server's connection is closed.
func Open(ctx context.Context, address string, a Access) (*Folder, error) {
	at, err := parse(address, a.HostKey)
	if err != nil {
		return nil, err
	}
	f := &Folder{ctx: ctx, path: at.path, files: local{}}
	if at.server != "" {
		f.files, err = connect(ctx, at, a)
		if err != nil {
			return nil, err
		}
	}
	err = f.step("reach", f.reach)
	if err != nil {
		_ = f.Close()
		return nil, err
	}
	return f, nil
}

// Close ends the connection to a server.
func (f *Folder) Close() error { return f.files.close() }

// List returns the regular files, sorted by name. It leaves out names that have a slash or a backslash.
// The others may have any bytes, so clean a name before you print it.
func (f *Folder) List() ([]File, error) {
	var entries []fs.FileInfo
	err := f.step("list", func() (err error) {
		entries, err = f.files.list(f.path)
		return err
	})
	if err != nil {
		return nil, f.failure("list the folder", err)
	}
	if len(entries) > MaxFiles {
		return nil, fmt.Errorf("the folder %s has more than %d entries, which is the limit: have old files moved out of it", f.path, MaxFiles)
	}
	var files []File
	for _, entry := range entries {
		if entry.Mode().IsRegular() && isPlain(entry.Name()) {
			files = append(files, fileOf(entry))
		}
	}
	slices.SortFunc(files, func(a, b File) int { return strings.Compare(a.Name, b.Name) })
	return files, nil
}

func (f *Folder) step(name string, do func() error) error {
	if f.ctx.Err() != nil {
		return f.ctx.Err()
	}
	return Intercept(name, do)
}

// reach checks that the folder is there. Its error is never fs.ErrNotExist, which is only said of a file.
func (f *Folder) reach() error {
	info, err := f.files.stat(f.path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return fmt.Errorf("the folder %s does not exist", f.path)
	case err != nil:
		return f.failure("reach the folder "+f.path, err)
	case !info.IsDir():
		return fmt.Errorf("%s is not a folder", f.path)
	}
	return nil
}

// failure keeps only the words of the innermost cause. So it drops the names of files, and no caller
// takes it for fs.ErrNotExist, fs.ErrExist or io.EOF. Only fs.ErrPermission and the end of the context show through.
func (f *Folder) failure(doing string, err error) error {
	if f.ctx.Err() != nil {
		return fmt.Errorf("%s: %w", doing, f.ctx.Err())
	}
	if errors.Is(err, fs.ErrPermission) {
		return fmt.Errorf("%s: %w", doing, fs.ErrPermission)
	}
	for errors.Unwrap(err) != nil {
		err = errors.Unwrap(err)
	}
	return fmt.Errorf("%s: %v", doing, err)
}

func (f *Folder) pathOf(name string) string { return path.Join(f.path, name) }

func fileOf(info fs.FileInfo) File {
	return File{Name: info.Name(), Size: info.Size(), Modified: info.ModTime()}
}
