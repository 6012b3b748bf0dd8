package folder

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
)

// Stat describes a regular file. It returns fs.ErrNotExist only if the folder is there and lacks the name.
func (f *Folder) Stat(name string) (File, error) {
	info, err := f.find(name)
	if err != nil {
		return File{}, err
	}
	return fileOf(info), nil
}

// Read opens a regular file, and follows no symbolic link. A transfer that breaks off never ends with io.EOF.
func (f *Folder) Read(name string) (io.ReadCloser, error) {
	info, err := f.find(name)
	if err != nil {
		return nil, err
	}
	var file io.ReadCloser
	err = f.step("read", func() (err error) {
		file, err = f.files.open(f.pathOf(name), info)
		return err
	})
	if err != nil {
		return nil, f.failureWith(name, "open a file", err)
	}
	return &reader{ReadCloser: file, folder: f, missing: info.Size()}, nil
}

// Upload makes a new file, syncs it where the server can, and checks its size. It returns fs.ErrExist if the
// name is taken. It calls created while the file exists and is still empty, and writes only if that succeeds.
// After a failure the file stays. A file that is gone once it is closed counts as written, because a
// bank's gateway may take it at once.
func (f *Folder) Upload(name string, content []byte, created func() error) error {
	err := f.checkFree(name)
	if err != nil {
		return err
	}
	var unclosed io.WriteCloser
	defer func() {
		if unclosed != nil {
			_ = unclosed.Close() // Nothing was written to it.
		}
	}()
	err = f.step("create", func() error {
		file, err := f.files.create(f.pathOf(name))
		if err == nil {
			unclosed = file
		}
		return err
	})
	if err != nil {
		return f.failure("write a file", err)
	}
	if err := created(); err != nil {
		return err
	}
	err = f.step("write", func() error {
		file := unclosed
		unclosed = nil
		_, err := file.Write(content)
		return cmp.Or(err, file.Close())
	})
	if err != nil {
		return f.failure("write a file", err)
	}
	return f.checkSize(name, int64(len(content)))
}

// Rename returns fs.ErrExist if to exists, and otherwise fs.ErrNotExist if from does not. After any other error
// the file may have either name. It looks for to in a step of its own, so nobody else may make that name of another file.
func (f *Folder) Rename(from, to string) error {
	if !isPlain(from) {
		return errName
	}
	err := f.checkFree(to)
	if err != nil {
		return err
	}
	err = f.step("rename", func() error { return f.files.rename(f.pathOf(from), f.pathOf(to)) })
	if err != nil {
		return f.failureWith(from, "rename a file", err)
	}
	return nil
}

// Remove removes a regular file. It returns fs.ErrNotExist as Stat does.
func (f *Folder) Remove(name string) error {
	_, err := f.find(name)
	if err != nil {
		return err
	}
	err = f.step("remove", func() error { return f.files.remove(f.pathOf(name)) })
	if err != nil {
		return f.failureWith(name, "remove a file", err)
	}
	return nil
}

var errName = errors.New("the name of a file to send to the bank or fetch from it must be printable, and have no slash")

func (f *Folder) find(name string) (fs.FileInfo, error) {
	if !isPlain(name) {
		return nil, errName
	}
	info, err := f.files.lstat(f.pathOf(name))
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, cmp.Or(f.reach(), fs.ErrNotExist)
	case err != nil:
		return nil, f.failure("look for a file", err)
	case !info.Mode().IsRegular():
		return nil, fmt.Errorf("in the folder %s, the name of the file to send or fetch is taken by something that is not a regular file, such as a folder or a symbolic link: have that entry moved away", f.path)
	}
	return info, nil
}

func (f *Folder) checkFree(name string) error {
	_, err := f.find(name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return cmp.Or(err, fs.ErrExist)
}

// failureWith believes that a file is missing only after a second look. Servers also say so of
// a folder that is gone, and of a step that they forbid.
func (f *Folder) failureWith(name, doing string, err error) error {
	if errors.Is(err, fs.ErrNotExist) && f.checkFree(name) == nil {
		return fs.ErrNotExist
	}
	return f.failure(doing, err)
}

func (f *Folder) checkSize(name string, size int64) error {
	info, err := f.find(name)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err == nil && info.Size() != size:
		return fmt.Errorf("write a file to the folder %s: only %d of %d bytes have arrived", f.path, info.Size(), size)
	}
	return err
}

// reader reads a file that was known to have at least so many bytes.
type reader struct {
	io.ReadCloser
	folder  *Folder
	missing int64
}

func (r *reader) Read(p []byte) (int, error) {
	n, err := r.ReadCloser.Read(p)
	r.missing -= int64(n)
	if err == io.EOF && r.missing > 0 {
		err = errors.New("the transfer ended before the whole file had arrived")
	}
	err = cmp.Or(r.folder.ctx.Err(), err)
	if err == nil || err == io.EOF {
		return n, err
	}
	return n, r.folder.failure("read a file", err)
}
