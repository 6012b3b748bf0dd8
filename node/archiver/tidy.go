package archiver

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"

	"coffer/fsm/audit/archive"
	"coffer/store"
	"coffer/store/osfile"
)

// fileName finds the journal and the first row in the name of a file.
var fileName = regexp.MustCompile(`^([a-z.]+)-(\d{12,})-\d{12,}-[0-9a-f]{16}\.archive$`)

// tidy leaves the files on record in the directory, and moves others with the same rows aside: an
// erasure has replaced them, or a run that was killed or restored away has written them. Older backups
// may need those. A restore of one puts them on record again, so they also move back.
func (r *Run) tidy(ctx context.Context) error {
	aside, recorded, ends := filepath.Join(r.Dir, store.SupersededDir), map[string]bool{}, map[string]uint64{}
	for _, h := range archive.Histories() {
		all, err := r.files(ctx, h, fromTheStart)
		for i := 0; err == nil && i < len(all); i++ {
			f := &all[i]
			if recorded[f.Name()], ends[f.Journal] = true, f.End; errors.Is(f.Present(r.Dir), store.ErrSuperseded) {
				err = move(f.Name(), aside, r.Dir)
			}
		}
		if err != nil {
			return err
		}
	}
	present, err := os.ReadDir(r.Dir)
	for i := 0; err == nil && i < len(present); i++ {
		name := present[i].Name()
		parts := fileName.FindStringSubmatch(name)
		if parts == nil || recorded[name] {
			continue
		}
		if first, _ := strconv.ParseUint(parts[2], 10, 64); first >= ends[parts[1]] {
			continue
		}
		if err = move(name, r.Dir, aside); err == nil {
			err = r.Tell(Step{What: Superseded, File: filepath.Join(store.SupersededDir, name)})
		}
	}
	return err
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
