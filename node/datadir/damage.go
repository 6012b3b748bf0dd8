package datadir

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"coffer/node/exit"
	"coffer/store/osfile"
	"coffer/store/visible"
)

// DamageFile is there from the finding of damage until its repair. No node serves such a directory.
const DamageFile = "damage.json"

// DamageKind says what cannot be trusted.
type DamageKind string

// The kinds of damage.
const (
	DamagedState DamageKind = "state"
	DamagedLog   DamageKind = "log"
	// Outvoted is a state that may pass all its own checks, but is not the one that the majority has computed.
	Outvoted DamageKind = "outvoted"
)

// Damage is what DamageFile says.
type Damage struct {
	Kind  DamageKind `json:"kind"`
	Cause string     `json:"cause"`
	Found time.Time  `json:"found"`
	// LosesLog is set before a repair replaces the state, which may have been the only proof that the log is wrong.
	LosesLog bool `json:"losesLog,omitempty"`
	// KeptState says that the damaged state was moved aside, so that an attempt after a crash does not overwrite it.
	KeptState bool `json:"keptState,omitempty"`
	// Obstacle says why the last attempt has not repaired it.
	Obstacle string `json:"obstacle,omitempty"`
}

// Err describes the damage to an operator, with a line for each obstacle and each way out.
func (d Damage) Err() error {
	cause := "the node's files are damaged: " + d.Cause
	if d.Obstacle == "" {
		return visible.ErrorOfLines(cause, "start the node, and it repairs the files automatically")
	}
	return errors.Join(errors.New(cause), visible.ErrorOfLines(strings.Split(d.Obstacle, "\n")...))
}

// ReadDamage returns the damage that a directory is marked with. A mark that cannot be read counts as the worst kind.
func ReadDamage(dir string) (d Damage, isMarked bool) {
	path := filepath.Join(dir, DamageFile)
	_, err := os.Stat(path)
	if err != nil {
		return Damage{}, false
	}
	text, err := os.ReadFile(path)
	if err == nil {
		err = json.Unmarshal(text, &d)
	}
	if err != nil {
		return Damage{Kind: Outvoted, Cause: fmt.Sprintf("%s cannot be read: %v", DamageFile, err)}, true
	}
	return d, true
}

// CheckUnmarked refuses a directory whose state must not be copied or built on.
func CheckUnmarked(dir string) error {
	damage, isMarked := ReadDamage(dir)
	if isMarked && damage.Kind != DamagedLog {
		return exit.Refused("data directory %s cannot be used, because its files are damaged: %s. To repair them, start the node or run coffer repair", dir, damage.Cause)
	}
	return nil
}

// WriteJSON writes one of the directory's small files, whole or not at all.
func (d *DataDir) WriteJSON(name string, value any) error {
	text, err := json.MarshalIndent(value, "", "  ")
	if err != nil {
		return fmt.Errorf("encode %s: %w", name, err)
	}
	return osfile.WriteDurably(d.File(name), append(text, '\n'))
}

// Remove durably removes those of the named files that are there.
func (d *DataDir) Remove(names ...string) error {
	return errors.Join(d.remove(names), osfile.SyncDir(d.Path))
}
