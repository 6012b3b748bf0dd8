package backup

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"coffer/fsm/identity"
	"coffer/store"
	"coffer/store/osfile"
)

// rotationNote ends the name of the file in which a node notes the first backup that it has made after a rotation of the data key.
// The time of a backup does not tell that, because personal data needs the old key until the rotation has finished.
const rotationNote = "rotation"

// lastRotation names the latest rotation of the data key once it has finished. Otherwise it is empty.
func (m *Maker) lastRotation() (name string) {
	_ = m.read(func(v *store.View) error { // Damage has ended the node.
		name = finishedRotation(v)
		return nil
	})
	return name
}

func finishedRotation(v *store.View) string {
	versions := identity.KeyVersions(v)
	if len(versions) < 2 || legacyIgnoresRotations(v) {
		return ""
	}
	inUse := versions[len(versions)-1]
	for _, retired := range versions[:len(versions)-1] {
		if retired.Wraps > 0 {
			return ""
		}
	}
	return fmt.Sprintf("%s-%d", inUse.Fingerprint, inUse.Since)
}

func (s *backupSchedule) notePath() string { return filepath.Join(s.plan.Dir, s.prefix+rotationNote) }

// covers reports whether one of the backups was begun after a rotation had finished. It is true without a rotation.
func (s *backupSchedule) covers(rotation string, made []time.Time) bool {
	if rotation == "" {
		return true
	}
	note, _ := os.ReadFile(s.notePath()) // Without the note, a backup is due.
	name, isNoted := strings.CutPrefix(strings.TrimSpace(string(note)), rotation+" ")
	first, err := time.Parse(backupLayout, name)
	return isNoted && err == nil && len(made) > 0 && !made[len(made)-1].Before(first)
}

// noteRotation records that the backup of a time was begun after a rotation. A crash before that costs one more backup.
func (s *backupSchedule) noteRotation(rotation string, at time.Time) error {
	if rotation == "" {
		return nil
	}
	return osfile.WriteDurably(s.notePath(), []byte(rotation+" "+at.Format(backupLayout)+"\n"))
}

// CheckRotation says why the newest scheduled backup, or its copies of archive files, still need a retired data key. It is nil without a schedule.
// Call it only after a rotation.
func (m *Maker) CheckRotation() error {
	if m.Plan.Dir == "" {
		return nil
	}
	s := m.newSchedule()
	made, err := s.list(m.Clock())
	rotation := m.lastRotation()
	if err != nil {
		return err
	}
	if rotation != "" && s.covers(rotation, made) {
		return m.CheckArchive()
	}
	if last := m.last.Load(); last != nil && last.failure != nil {
		return fmt.Errorf("the last backup failed: %w", last.failure)
	}
	return errors.New("the first backup after the rotation is not complete yet")
}
