package snapshot

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"

	"coffer/store/osfile"
)

// Leftover is what a process that ended in the middle of something has left.
type Leftover struct {
	Files   []string // names that were removed
	Install *Marker  // an install had begun; the state file says whether it ended
}

var scratchName = regexp.MustCompile(`^(spool-\d+|received-\d+\.db|state\.db|install\.json)(\.legacy)?(\.new)?$`)

// IsScratch reports whether this package writes files of that name into the directory of a Config.
func IsScratch(name string) bool { return scratchName.MatchString(name) }

// Clean makes the directory of a Config, or removes this package's files from it. It is called before the
// database is opened. None of them is needed: a state that was received and
// not moved into place was acknowledged to nobody, and one that was moved is
// complete, since it was durable and verified before.
func Clean(dir string) (Leftover, error) {
	var left Leftover
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return left, fmt.Errorf("clean up snapshots: %w", err)
	}
	entries, err := os.ReadDir(dir)
	if err != nil {
		return left, fmt.Errorf("clean up snapshots: %w", err)
	}
	left.Install = readMarker(filepath.Join(dir, markerFile))
	var failures []error
	for _, entry := range entries {
		if !IsScratch(entry.Name()) {
			continue
		}
		left.Files = append(left.Files, entry.Name())
		failures = append(failures, os.Remove(filepath.Join(dir, entry.Name())))
	}
	failures = append(failures, osfile.SyncDir(dir), osfile.SyncDir(filepath.Dir(filepath.Clean(dir))))
	if err := errors.Join(failures...); err != nil {
		return left, fmt.Errorf("clean up snapshots: %w", err)
	}
	return left, nil
}

// readMarker returns the marker of an install, nil if there is none. It is only
// told to the operator, so one that cannot be read is an empty one.
func readMarker(path string) *Marker {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil
	}
	m := new(Marker)
	if json.Unmarshal(text, m) != nil {
		return new(Marker)
	}
	return m
}
