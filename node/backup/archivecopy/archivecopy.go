// Package archivecopy is the format of the copies of archive files that lie beside scheduled backups:
//
//	archive-copies/SEAL/NAME.CHECKSUM
//
// SEAL is the name of the envelope.Seal under which the copy is encrypted, and NAME that of the archive file. CHECKSUM begins
// the SHA-256 of the copy, so a node can check a copy that only a recipient can decrypt. A copy never changes, and its name
// says what it holds. So all backups in a directory use the same copies, whichever node has written them.
package archivecopy

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"hash"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"

	"coffer/node/envelope"
	"coffer/node/offsite"
	"coffer/store"
	"coffer/store/osfile"
)

// Folder holds the copies, within a backup directory.
const Folder = "archive-copies"

// ErrDamaged is wrapped by the error about a copy that is not as it was written.
var ErrDamaged = errors.New("the copy of an archive file is damaged")

var copyName = regexp.MustCompile(`^(.+\.archive)\.([0-9a-f]{32})$`)

// Copy is one file in the Folder.
type Copy struct {
	Path string
	Seal string // as envelope.Seal.Name returns it
	Of   string // the name of the archive file

	checksum string
}

// List returns the copies in a backup directory.
func List(dir string) ([]Copy, error) {
	seals, err := os.ReadDir(filepath.Join(dir, Folder))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	var all []Copy
	for _, seal := range seals {
		if !seal.IsDir() {
			continue
		}
		folder := filepath.Join(dir, Folder, seal.Name())
		files, err := os.ReadDir(folder)
		if err != nil {
			return nil, err
		}
		for _, file := range files {
			match := copyName.FindStringSubmatch(file.Name())
			if match != nil && file.Type().IsRegular() {
				all = append(all, Copy{Path: filepath.Join(folder, file.Name()), Seal: seal.Name(), Of: match[1], checksum: match[2]})
			}
		}
	}
	return all, nil
}

// Writer adds copies to a backup directory. It writes one at a time.
type Writer struct {
	Dir   string
	Owner string // names the unfinished file, since nodes may share the directory
	Seal  envelope.Seal
}

// Write makes a durable copy of an archive file, unless the content differs from the file's record. A crash leaves an
// unfinished file, which the owner's next Write replaces.
func (w Writer) Write(f store.ArchiveFile, content io.Reader) (Copy, error) {
	top := filepath.Join(w.Dir, Folder)
	folder := filepath.Join(top, w.Seal.Name())
	for _, dir := range []string{top, folder} { // The backup directory itself is never made: its disk may not be mounted.
		err := os.Mkdir(dir, 0o700)
		if err != nil && !errors.Is(err, fs.ErrExist) {
			return Copy{}, err
		}
	}
	file, err := os.OpenFile(filepath.Join(top, w.Owner+osfile.Unfinished), os.O_CREATE|os.O_WRONLY|os.O_TRUNC, 0o600)
	if err != nil {
		return Copy{}, err
	}
	sum := sha256.New()
	err = w.Seal.Write(io.MultiWriter(file, sum), func(to io.Writer) error {
		_, err := io.Copy(to, offsite.VerifiedArchive(content, f))
		return err
	})
	c := Copy{Seal: w.Seal.Name(), Of: f.Name(), checksum: checksumOf(sum)}
	c.Path = filepath.Join(folder, c.Of+"."+c.checksum)
	err = errors.Join(err, file.Sync(), file.Close())
	if err == nil {
		err = os.Rename(file.Name(), c.Path)
	}
	if err != nil {
		return Copy{}, errors.Join(err, os.Remove(file.Name()))
	}
	return c, errors.Join(osfile.SyncDir(folder), osfile.SyncDir(top), osfile.SyncDir(w.Dir))
}

func checksumOf(sum hash.Hash) string { return hex.EncodeToString(sum.Sum(nil)[:16]) }

// Check reads the whole copy from the disk, and compares it with its name. It needs no key. What it reads also goes to pace.
func (c Copy) Check(pace io.Writer) error {
	file, err := os.Open(c.Path)
	if err != nil {
		return err
	}
	osfile.Forget(file) // A cached copy would hide damage on the disk.
	sum := sha256.New()
	_, err = io.Copy(io.MultiWriter(sum, pace), file)
	osfile.Forget(file) // It would also push pages of state.db out of the cache.
	if err == nil && checksumOf(sum) != c.checksum {
		err = fmt.Errorf("%w: %s", ErrDamaged, c.Path)
	}
	return errors.Join(err, file.Close())
}

// Read decrypts the copy and compares it with the record of its archive file. After an error, what was written is of no use.
func (c Copy) Read(keys envelope.Keys, f store.ArchiveFile, to io.Writer) error {
	file, err := os.Open(c.Path)
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }() // It is only read.
	content, _, err := keys.Open(file)
	if err == nil {
		_, err = io.Copy(to, offsite.VerifiedArchive(content, f))
	}
	if err == nil {
		return nil
	}
	if errors.Is(c.Check(io.Discard), ErrDamaged) {
		return fmt.Errorf("%w: %s", ErrDamaged, c.Path)
	}
	return fmt.Errorf("%s: %w", c.Path, err)
}
