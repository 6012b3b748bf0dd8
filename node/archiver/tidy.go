package archiver

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"coffer/fsm/audit/archive"
	"coffer/store"
	"coffer/store/osfile"
)

// tidy moves a file aside once its replacement is in this directory. Older backups need it, and the restore
// of one puts it on record again, so files also move back. Any other file may be another cluster's, and stays.
func (r *Run) tidy(ctx context.Context) error {
	recorded := map[string]bool{}
	for _, h := range archive.Histories() {
		all, err := r.files(ctx, h, fromTheStart)
		for i := 0; err == nil && i < len(all); i++ {
			f := &all[i]
			if recorded[f.Name()] = true; errors.Is(f.Present(r.Dir), store.ErrSuperseded) {
				err = move(f.Name(), filepath.Join(r.Dir, store.SupersededDir), r.Dir)
			}
		}
		if err != nil {
			return err
		}
	}
	present, err := os.ReadDir(r.Dir)
	for i := 0; err == nil && i < len(present); i++ {
		if name := present[i].Name(); filepath.Ext(name) == ".archive" && !recorded[name] {
			err = r.tidyFile(ctx, name)
		}
	}
	return err
}

func (r *Run) tidyFile(ctx context.Context, name string) error {
	var replacement store.ArchiveFile
	err := r.read(ctx, func(v *store.View) {
		old, _ := archive.Superseded(v, name)
		for _, h := range archive.Histories() {
			if h.Journal.Name() == old.Journal {
				replacement, _ = h.Journal.ArchiveFileOf(v, old.First)
			}
		}
	})
	switch {
	case err != nil:
		return err
	case replacement.End == 0:
		return r.Tell(Step{What: Unknown, File: name})
	case replacement.Present(r.Dir) != nil:
		return nil
	}
	if err := move(name, r.Dir, filepath.Join(r.Dir, store.SupersededDir)); err != nil {
		return err
	}
	return r.Tell(Step{What: Superseded, File: filepath.Join(store.SupersededDir, name)})
}

func move(name, from, to string) error {
	err := os.MkdirAll(to, 0o700)
	if err == nil {
		err = os.Rename(filepath.Join(from, name), filepath.Join(to, name))
	}
	if err := errors.Join(err, osfile.SyncDir(to), osfile.SyncDir(from)); err != nil {
		return fmt.Errorf("move %s to %s: %w", name, to, err)
	}
	return nil
}
