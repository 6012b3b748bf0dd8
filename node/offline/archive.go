package offline

import (
	"encoding/hex"
	"fmt"
	"io"
	"os"

	"coffer/fsm/audit/archive"
	"coffer/ledgerchain"
	"coffer/node/envelope"
	"coffer/snapshot"
	"coffer/store"
)

// Archive says where a verification finds archived history.
type Archive struct {
	Dir string
	// Optional lets a verification without Dir leave out what needs a file, so that a restore or a
	// scheduled backup never waits for years of history. The chain is then verified from the border on.
	Optional bool
	// BackupDirs are where the verification of a backup file looks for copies of the archive files.
	BackupDirs []string
}

// ArchiveFile is a file that belongs to a backup, which does not contain it.
type ArchiveFile struct {
	Name   string `json:"name"`
	Bytes  int64  `json:"bytes"`
	SHA256 string `json:"sha256"`
}

// archivesOf lists the files of a container, which it reads from its start.
func archivesOf(container *os.File, keys envelope.Keys) ([]store.ArchiveFile, error) {
	if _, err := container.Seek(0, io.SeekStart); err != nil {
		return nil, err
	}
	stream, _, err := keys.Open(container)
	if err != nil {
		return nil, err
	}
	return snapshot.Archives(stream)
}

func listedFiles(files []store.ArchiveFile) (listed []ArchiveFile) {
	for _, f := range files {
		listed = append(listed, ArchiveFile{f.Name(), f.Bytes, hex.EncodeToString(f.SHA256[:])})
	}
	return listed
}

// skipsArchive reports whether what needs an archive file is left out.
func (v *verifier) skipsArchive() bool { return v.given.Archive.Optional && v.given.Archive.Dir == "" }

// lacks judges a check that could not read a file. A damaged file is a finding, and a missing one
// ends the verification without a verdict.
func (v *verifier) lacks(lacking *store.ArchiveError, done *Check) error {
	switch {
	case v.skipsArchive():
		done.Note = "not complete without " + lacking.File
		done.Skipped = true
	case lacking.Damaged():
		done.Code = VerifyDamaged
		done.add(lacking)
	default:
		return lacking
	}
	return nil
}

// firstEntry is the index of the first entry that is verified.
func (v *verifier) firstEntry() uint64 {
	if v.skipsArchive() {
		return ledgerchain.Journal().First(v.view)
	}
	return 0
}

// archiveFiles reads every file whole before the chain is verified: the checks leave out rows that nothing refers to.
func (v *verifier) archiveFiles(done *Check) error {
	files, disk := 0, store.NewArchiveDisk(v.given.Archive.Dir)
	for _, h := range archive.Histories() {
		for f := range h.Journal.ArchiveFiles(v.view, 0) {
			if f.First >= h.Journal.First(v.view) || v.skipsArchive() || v.ctx.Err() != nil {
				break // The state still has its rows, or nobody asks.
			}
			if _, err := disk.Verify(v.ctx, f, nil); err != nil && v.ctx.Err() == nil {
				return &store.ArchiveError{File: f.Name(), Err: err}
			}
			files++
		}
	}
	if files > 0 {
		done.addNote(fmt.Sprintf("%d archive files match their SHA-256 checksums", files))
	}
	return v.ctx.Err()
}
