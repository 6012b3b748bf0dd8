package archiver_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"coffer/fsm/audit/seal"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/node/archiver"
)

// progress is how far the two journals of the shop have left the state.
func (s *shop) progress() [2]uint64 {
	entries, details := s.firsts()
	return [2]uint64{entries, details}
}

// refuses runs the archiver, which must find the directory incomplete and change nothing.
func (s *shop) refuses(keep bool) {
	s.Helper()
	progress, files := s.progress(), s.files("*")
	if err := s.run(0, keep, nil); !errors.Is(err, archiver.ErrIncomplete) {
		s.Fatalf("the run ends with %v", err)
	}
	s.Equal([]any{s.progress(), s.files("*")}, []any{progress, files})
}

// told runs the archiver without Keep, and returns its steps of one kind.
func (s *shop) told(what string) (steps []archiver.Step) {
	s.Helper()
	s.Equal(s.run(0, false, func(step archiver.Step) error {
		if step.What == what {
			steps = append(steps, step)
		}
		return nil
	}), nil)
	return steps
}

// unmount leaves an empty directory, and returns the function that hides it again.
func (s *shop) unmount() (mount func()) {
	s.Equal(errors.Join(os.Rename(s.dir, s.dir+".away"), os.Mkdir(s.dir, 0o700)), nil)
	return func() { s.Equal(errors.Join(os.RemoveAll(s.dir), os.Rename(s.dir+".away", s.dir)), nil) }
}

// rot changes one bit of a file, and leaves its size and time as they were. A second call mends it.
func rot(t testing.TB, path string) {
	t.Helper()
	content, readErr := os.ReadFile(path)
	info, statErr := os.Stat(path)
	if err := errors.Join(readErr, statErr); err != nil {
		t.Fatal(err)
	}
	content[len(content)/3] ^= 1
	if err := errors.Join(os.Chmod(path, 0o600), os.WriteFile(path, content, 0o600), os.Chtimes(path, info.ModTime(), info.ModTime())); err != nil {
		t.Fatal(err)
	}
}

func TestNothingIsWrittenIntoAMountPointWithoutItsDisk(t *testing.T) {
	s := openShop(t, 300, fsmtest.Options{})
	s.archive(false)
	s.endDay(300)
	mount := s.unmount()
	s.refuses(false)
	s.refuses(true)
	mount()
	s.archive(true)
	s.archive(false)
	s.Equal(s.progress(), [2]uint64{512, 512})
}

func TestNoRowLeavesWhenTheDiskGoesAwayDuringARun(t *testing.T) {
	for _, after := range []string{"written ledgerchain", "written book", "released ledgerchain"} {
		s := openShop(t, 300, fsmtest.Options{})
		want := s.history()
		var mount func()
		var progress [2]uint64
		err := s.run(0, false, func(step archiver.Step) error {
			if strings.HasPrefix(step.What+" "+step.File, after) && mount == nil {
				mount, progress = s.unmount(), s.progress()
			}
			return nil
		})
		s.Equal([]any{errors.Is(err, os.ErrNotExist), s.progress()}, []any{true, progress})
		mount()
		s.Equal(s.history(), want)
	}
}

func TestAfterKeepOnlyTheFilesThatCouldBeCopiedAreReleased(t *testing.T) {
	s := openShop(t, 600, fsmtest.Options{})
	s.Equal(s.run(256, true, nil), nil)
	copied := s.files("*")
	s.endDay(300)
	err := s.run(0, false, func(step archiver.Step) error {
		if step.What == archiver.Released {
			return errKilled
		}
		return nil
	})
	s.Equal([]any{errors.Is(err, errKilled), s.progress()}, []any{true, [2]uint64{256, 0}})
	s.Reopen(false)
	s.Equal(s.told(archiver.Left), []archiver.Step{
		{What: archiver.Left, File: "ledgerchain.entries", Rows: 256}, {What: archiver.Left, File: "book.details", Rows: 256},
	})
	s.Equal([]any{s.progress(), s.files("*")}, []any{[2]uint64{512, 512}, copied})
	s.archive(false)
	s.Equal(s.progress(), [2]uint64{768, 768})
}

func TestAKeepThatHadNothingToWriteLimitsTheNextRunToo(t *testing.T) {
	s := openShop(t, 1, fsmtest.Options{})
	s.archive(true)
	s.endDay(300)
	s.Equal([]any{len(s.told(archiver.Left)), len(s.files("*")), s.progress()}, []any{2, 0, [2]uint64{}})
}

func TestAFileThatIsAddedDuringARunIsLeftToTheNext(t *testing.T) {
	s := openShop(t, 300, fsmtest.Options{})
	s.Equal(s.run(0, false, func(step archiver.Step) error {
		if step.What == archiver.Released && strings.HasPrefix(step.File, "ledgerchain") {
			s.endDay(300)
			s.archive(true) // on another node that has the same directory
		}
		return nil
	}), nil)
	s.Equal(s.progress(), [2]uint64{256, 256})
}

func TestAKeptFileThatHasRottedIsNotReleasedBeforeItIsKeptAgain(t *testing.T) {
	s := openShop(t, 300, fsmtest.Options{})
	s.archive(true)
	rot(t, s.files("ledgerchain*")[0])
	for range 2 {
		err := s.run(0, false, nil)
		s.Equal([]any{err != nil && strings.Contains(err.Error(), "--keep"), s.progress()}, []any{true, [2]uint64{}})
	}
	s.archive(true)
	s.archive(false)
	s.Equal(s.progress(), [2]uint64{256, 256})
}

func TestAnErasureAfterKeepWaitsForACopyOfItsReplacement(t *testing.T) {
	for _, released := range []bool{false, true} {
		s := openShop(t, 300, fsmtest.Options{})
		s.archive(!released)
		s.archive(true)
		copied := s.files("*")
		bank.By(s.Bank, bank.Root, seal.EraseOpenings, seal.Erasure{Entries: []string{s.first.Entry}})
		s.Equal([]any{len(s.told(archiver.Outdated)) > 0, s.files("*"), s.progress()[1] > 0}, []any{true, copied, released})
		s.archive(true)
		s.archive(false)
		s.Equal([]any{s.fileHas(secret), s.progress()}, []any{false, [2]uint64{256, 256}})
	}
}

func TestARunRemovesOnlyItsOwnUnfinishedFiles(t *testing.T) {
	s := openShop(t, 1, fsmtest.Options{})
	s.dir = filepath.Join(s.dir, "disk[1]")
	s.Equal(os.MkdirAll(filepath.Join(s.dir, "coffer-archive-5.new"), 0o700), nil)
	others := []string{"coffer-archive-5.new", "coffer-archive-cluster-a-1-77.new", "coffer-archive-cluster-b-77.new", "coffer-archive-notes.new", "notes"}
	for _, name := range append([]string{"coffer-archive-cluster-a-77.new", "coffer-archive-77.new"}, others[1:]...) {
		s.Equal(os.WriteFile(filepath.Join(s.dir, name), nil, 0o600), nil)
	}
	s.Equal(len(s.told(archiver.Unknown)), 4)
	entries, err := os.ReadDir(s.dir)
	var left []string
	for _, entry := range entries {
		left = append(left, entry.Name())
	}
	s.Equal([]any{left, err}, []any{others, nil})
}
