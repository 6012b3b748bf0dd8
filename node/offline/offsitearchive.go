package offline

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"coffer/fsm"
	"coffer/fsm/audit/archive"
	"coffer/node/archiver"
	"coffer/node/datadir"
	"coffer/node/offsite/place"
	"coffer/store"
	"coffer/store/osfile"
)

// rehearsalMark is an empty file in an archive directory that only rehearsals have filled.
const rehearsalMark = ".coffer-rehearsal"

// recordedFiles returns the archive files of a state, and those of them whose rows it no longer has.
func recordedFiles(db *store.DB) (all, needed []store.ArchiveFile) {
	v := db.Latest()
	defer v.Close()
	for _, h := range archive.Histories() {
		for f := range h.Journal.ArchiveFiles(v, 0) {
			all = append(all, f)
			if f.First < h.Journal.First(v) {
				needed = append(needed, f)
			}
		}
	}
	return all, needed
}

// fetchArchive fetches the archive files of a replayed state, for the owner of a data directory.
// One whose rows the state still has may be missing.
func (s *source) fetchArchive(ctx context.Context, db *store.DB, dir, dataDir string) error {
	all, needed := recordedFiles(db)
	if len(all) == 0 {
		return nil
	}
	err := makeArchiveDir(dir, dataDir)
	if err != nil {
		return err
	}
	for i, f := range all {
		path := filepath.Join(dir, f.Name())
		if isAbsent(path) {
			s.lines.Show("archive files", uint64(i), uint64(len(all)))
		}
		err := s.retry.Do(ctx, func() error { return s.store.FetchArchive(ctx, f, dir) })
		if errors.Is(err, place.ErrMissing) && !slices.Contains(needed, f) {
			continue
		}
		if err == nil {
			err = osfile.GiveToOwnerOf(dataDir, path)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func isAbsent(path string) bool {
	_, err := os.Lstat(path)
	return errors.Is(err, fs.ErrNotExist)
}

func makeArchiveDir(dir, dataDir string) error {
	if !isAbsent(dir) {
		return nil
	}
	err := datadir.MakeDir(dir)
	if err == nil {
		err = osfile.GiveToOwnerOf(dataDir, dir)
	}
	if err != nil {
		return fmt.Errorf("--archive-dir: %w", err)
	}
	return nil
}

// updateArchive makes a directory the archive of a standby or a new site. As coffer archive
// does, it moves the files aside that an erasure has replaced.
func (s *source) updateArchive(ctx context.Context, db *store.DB, dir, dataDir string) error {
	all, _ := recordedFiles(db)
	if dir == "" || len(all) == 0 {
		return nil
	}
	err := s.fetchArchive(ctx, db, dir, dataDir)
	if err != nil {
		return err
	}
	_ = os.Remove(filepath.Join(dir, rehearsalMark)) // Most directories have none.
	err = archiver.Tidy(ctx, store.NewArchiveDisk(dir), latestReader{db}, func(step archiver.Step) error {
		if step.What != archiver.Superseded {
			return nil
		}
		s.lines.Say("an archive file was replaced, because the content of some of its entries was erased; the old file, which still holds that content, was moved to %s", filepath.Join(dir, step.File))
		return osfile.GiveToOwnerOf(dataDir, filepath.Join(dir, store.SupersededDir))
	})
	if _, lacksReplacement := errors.AsType[*store.ArchiveError](err); lacksReplacement {
		return nil // The state still has its rows, and the next coffer archive writes it.
	}
	return err
}

// latestReader reads the state of a replay.
type latestReader struct{ db *store.DB }

func (r latestReader) Read(_ context.Context, _ fsm.Level, read func(*store.View) error) error {
	v := r.db.Latest()
	defer v.Close()
	return read(v)
}

// rehearseArchive fetches the archive into a directory that is empty, or that only rehearsals have filled.
// Any other may be production's and stays as it is. It reports whether that one lacks a file which the state needs.
func (s *source) rehearseArchive(ctx context.Context, db *store.DB, dir, dataDir string) (isIncomplete bool, err error) {
	all, needed := recordedFiles(db)
	if dir == "" || len(all) == 0 {
		return false, nil
	}
	isOwn, err := claimForRehearsals(dir, dataDir)
	if err != nil {
		return false, err
	}
	if isOwn {
		return false, s.fetchArchive(ctx, db, dir, dataDir)
	}
	disk := store.NewArchiveDisk(dir)
	lacking := slices.DeleteFunc(needed, func(f store.ArchiveFile) bool { return isPresent(ctx, disk, f) })
	if len(lacking) > 0 {
		s.warn(fmt.Errorf("%s lacks %d of the archive's files, such as %s, and a test restore adds no files to a directory that is in use; to download them, give an empty directory as --archive-dir",
			dir, len(lacking), lacking[0].Name()))
	}
	return len(lacking) > 0, nil
}

// claimForRehearsals marks a directory that is missing or empty, and reports whether the directory has the mark.
func claimForRehearsals(dir, dataDir string) (bool, error) {
	mark := filepath.Join(dir, rehearsalMark)
	err := makeArchiveDir(dir, dataDir)
	if err != nil || !isAbsent(mark) {
		return err == nil, err
	}
	entries, err := os.ReadDir(dir)
	isInUse := slices.ContainsFunc(entries, func(e os.DirEntry) bool { return e.Name() != datadir.VolumeDir })
	if err == nil && !isInUse {
		err = os.WriteFile(mark, nil, 0o600)
	}
	if err != nil {
		return false, fmt.Errorf("--archive-dir: %w", err)
	}
	return !isInUse, nil
}
