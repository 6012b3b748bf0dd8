package offline

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"coffer/node/backup/archivecopy"
	"coffer/node/datadir"
	"coffer/node/envelope"
	"coffer/node/exit"
	"coffer/node/offsite"
	"coffer/store"
	"coffer/store/osfile"
)

// archiveCopies are the copies that exist of one backup's archive files.
type archiveCopies struct {
	files  []store.ArchiveFile
	keys   envelope.Keys
	byName map[string][]archivecopy.Copy
}

// findArchiveCopies looks in some backup directories, of which empty ones do not count.
func findArchiveCopies(files []store.ArchiveFile, keys envelope.Keys, dirs ...string) (*archiveCopies, error) {
	found := &archiveCopies{files: files, keys: keys, byName: map[string][]archivecopy.Copy{}}
	if len(files) == 0 {
		return found, nil
	}
	names := map[string]bool{}
	for _, f := range files {
		names[f.Name()] = true
	}
	var unlisted error
	for _, dir := range slices.Compact(dirs) {
		if dir == "" {
			continue
		}
		copies, err := archivecopy.List(dir)
		unlisted = cmp.Or(unlisted, err)
		for _, c := range copies {
			if names[c.Of] {
				found.byName[c.Of] = append(found.byName[c.Of], c)
			}
		}
	}
	if len(found.byName) > 0 {
		return found, nil
	}
	return found, unlisted
}

// fetch decrypts a file into an archive directory, unless that has it. It takes the first copy that is sound and opens.
func (a *archiveCopies) fetch(ctx context.Context, f store.ArchiveFile, dir string) (err error) {
	for _, c := range a.byName[f.Name()] {
		failure := offsite.PlaceArchive(ctx, f, dir, func(to io.Writer) error { return c.Read(a.keys, f, to) })
		if failure == nil {
			return nil
		}
		if err == nil || envelope.LacksKey(err) { // Damage matters more than a copy for somebody else.
			err = failure
		}
	}
	return err
}

// forVerification returns the archive directory with which a backup is verified. It prefers the copies to the given
// directory, because they are what a disaster leaves. It also counts the copies that it has used.
func (a *archiveCopies) forVerification(ctx context.Context, given, scratch string) (dir string, used int, err error) {
	if len(a.byName) == 0 {
		return given, 0, nil
	}
	dir = filepath.Join(scratch, "archive")
	err = os.Mkdir(dir, 0o700)
	if err != nil {
		return "", 0, err
	}
	var lacking []store.ArchiveFile
	for _, f := range a.files {
		err := a.fetch(ctx, f, dir)
		switch {
		case len(a.byName[f.Name()]) == 0, envelope.LacksKey(err) && given != "":
			lacking = append(lacking, f)
		case err != nil:
			return "", 0, copyError(err)
		}
	}
	if len(lacking) == len(a.files) {
		return given, 0, nil
	}
	return dir, len(a.files) - len(lacking), complete(ctx, dir, store.NewArchiveDisk(given), lacking)
}

// complete adds to a directory those files that another has. The verification names any that it needs and still lacks.
func complete(ctx context.Context, dir string, other *store.ArchiveDisk, files []store.ArchiveFile) error {
	for _, f := range files {
		if !isPresent(ctx, other, f) {
			continue
		}
		err := offsite.PlaceArchive(ctx, f, dir, func(to io.Writer) error {
			_, err := io.Copy(to, other.Reader(ctx, f))
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func isPresent(ctx context.Context, disk *store.ArchiveDisk, f store.ArchiveFile) bool {
	_, err := disk.Present(ctx, f)
	return err == nil || errors.Is(err, store.ErrSuperseded)
}

// restoreArchive decrypts the copies into the archive directory, or without one into the data directory, where the node
// finds them by itself. It sets f.ArchiveDir to the directory with which the state can be verified.
func (f *RestoreFlags) restoreArchive(ctx context.Context, a *archiveCopies, r *BackupReport) error {
	if len(a.byName) == 0 {
		return nil
	}
	var fallback string
	if f.KeepsOwnArchive {
		fallback, f.ArchiveDir = f.ArchiveDir, ""
	}
	dir := cmp.Or(f.ArchiveDir, filepath.Join(f.DataDir, datadir.RestoredArchiveDir))
	mayFill, err := f.openArchiveDir(dir)
	if err != nil || !mayFill {
		return err
	}
	disk := store.NewArchiveDisk(dir)
	for _, file := range a.files {
		var err error
		switch {
		case isPresent(ctx, disk, file):
			continue
		case len(a.byName[file.Name()]) > 0:
			err = a.fetch(ctx, file, dir)
			r.ArchiveCopies++
		case fallback != "":
			err = complete(ctx, dir, store.NewArchiveDisk(fallback), []store.ArchiveFile{file})
		}
		if path := filepath.Join(dir, file.Name()); err == nil && !isAbsent(path) {
			err = osfile.GiveToOwnerOf(f.DataDir, path)
		}
		if err != nil {
			return copyError(err)
		}
	}
	r.ArchiveDir = dir
	if !slices.ContainsFunc(a.files, func(file store.ArchiveFile) bool { return !isPresent(ctx, disk, file) }) {
		f.ArchiveDir = dir
	}
	return nil
}

// openArchiveDir makes the directory, and reports whether the restore may add files to it. A test restore adds none to a
// directory that may be production's.
func (f *RestoreFlags) openArchiveDir(dir string) (mayFill bool, err error) {
	if f.Rehearsal {
		return claimForRehearsals(dir, f.DataDir)
	}
	_ = os.Remove(filepath.Join(dir, rehearsalMark)) // Most directories have none.
	return true, makeArchiveDir(dir, f.DataDir)
}

// copyError gives what is wrong with a copy its class and its remedy.
func copyError(err error) error {
	if errors.Is(err, archivecopy.ErrDamaged) {
		return exit.Refused("%v. A running node replaces it within a day, and after each start. Otherwise delete it, "+
			"and add the folder %s of another node's backup directory, or give --archive-dir with a directory that has the archive file", err, archivecopy.Folder)
	}
	if envelope.LacksKey(err) {
		return containerError(fmt.Errorf("the backup needs the copy of an archive file: %w", err))
	}
	return err
}
