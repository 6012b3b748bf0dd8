package backup

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"coffer/fsm/audit/archive"
	"coffer/fsm/identity"
	"coffer/node/backup/archivecopy"
	"coffer/node/envelope"
	"coffer/node/offline"
	"coffer/store"
)

// longestBackup is more than any backup takes. A file that was finished so much later than an event was begun after it.
const longestBackup = 24 * time.Hour

// outdatedCopy is a copy that has a sound successor under the current seal.
type outdatedCopy struct {
	archivecopy.Copy
	successor archivecopy.Copy
	// isErased says that an erasure has replaced the archive file. Otherwise only the seal has changed.
	isErased bool
}

// pruneCopies deletes the copies that no backup in the directory needs any more, whichever node or person has put that
// backup there. It leaves every copy that this state knows nothing about.
func (m *Maker) pruneCopies(p archivePlan) error {
	m.copies.changing.Lock()
	defer m.copies.changing.Unlock()
	copies, err := archivecopy.List(m.Plan.Dir)
	if err != nil {
		return err
	}
	var outdated []outdatedCopy
	err = m.read(func(v *store.View) error {
		outdated = p.outdated(v, copies)
		return nil
	})
	if err != nil {
		return err
	}
	seal, err := m.scheduledSeal()
	if err != nil || seal.Name() != p.seal.Name() { // To a plan from before a rotation, the new copies look outdated.
		return err
	}
	labels, backups := sync.OnceValues(m.labelsInDir), sync.OnceValues(m.backupsInDir)
	for _, c := range outdated {
		// Whoever has the key of an earlier backup may lack the current one, as an old recovery folder does.
		if !c.isErased && c.Seal != p.seal.Name() {
			all, err := labels()
			if err != nil {
				return err
			}
			if slices.ContainsFunc(all, c.sharesKeyWith) {
				continue
			}
		}
		// Whoever opens a backup that is not for a recipient may lack the recipient's key.
		if c.isErased || len(p.seal.Recipients) > 0 {
			all, err := backups()
			if err != nil {
				return err
			}
			if slices.ContainsFunc(all, c.isNeededBy) {
				continue
			}
		}
		err := os.Remove(c.Path)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		m.Logger.Info("outdated copy of an archive file deleted", "file", c.Path)
	}
	return nil
}

func (p archivePlan) outdated(v *store.View, copies []archivecopy.Copy) (outdated []outdatedCopy) {
	current := map[string]archivecopy.Copy{}
	for _, c := range copies {
		if c.Seal == p.seal.Name() {
			current[c.Of] = c
		}
	}
	ownSeals := []string{envelope.Unencrypted}
	for _, key := range identity.KeyVersions(v) {
		ownSeals = append(ownSeals, key.Fingerprint)
	}
	for _, c := range copies {
		name := successorOf(v, c.Of)
		successor, exists := current[name]
		isErased := name != c.Of
		// Two nodes may have written the same copy at once. Both keep the last one in the list.
		isReplaced := c != successor && (c.Seal == successor.Seal || slices.Contains(ownSeals, c.Seal) && successor.Seal != envelope.Unencrypted)
		if exists && (isErased || isReplaced) {
			outdated = append(outdated, outdatedCopy{c, successor, isErased})
		}
	}
	return outdated
}

// successorOf returns the name of the archive file that has replaced another, or else that file's own name.
func successorOf(v *store.View, name string) string {
	old, isSuperseded := archive.Superseded(v, name)
	for _, h := range archive.Histories() {
		if isSuperseded && h.Journal.Name() == old.Journal {
			replacement, _ := h.Journal.ArchiveFileOf(v, old.First)
			return replacement.Name()
		}
	}
	return name
}

// backupFile is a file in the backup directory that is a backup, or may become one.
type backupFile struct {
	finished time.Time
	isOpaque bool // this node cannot read which archive files it needs
	archives []offline.ArchiveFile
}

func (m *Maker) filesInDir() (files []fs.FileInfo, err error) {
	entries, err := os.ReadDir(m.Plan.Dir)
	for _, entry := range entries {
		info, err := entry.Info()
		if err == nil && info.Mode().IsRegular() {
			files = append(files, info)
		}
	}
	return files, err
}

func (m *Maker) backupsInDir() ([]backupFile, error) {
	files, err := m.filesInDir()
	if err != nil {
		return nil, err
	}
	var all []backupFile
	for _, info := range files {
		report, err := offline.InspectBackup(filepath.Join(m.Plan.Dir, info.Name()), envelope.Keys{Data: m.DataKeys})
		_, isUnreadable := errors.AsType[*fs.PathError](err)
		if err == nil || report.Encrypted || isUnreadable || info.Size() == 0 {
			all = append(all, backupFile{finished: info.ModTime(), isOpaque: err != nil, archives: report.Archives})
		}
	}
	return all, nil
}

func (c outdatedCopy) isNeededBy(b backupFile) bool {
	if !b.isOpaque {
		return slices.ContainsFunc(b.archives, func(f offline.ArchiveFile) bool { return f.Name == c.Of })
	}
	if !c.isErased {
		return false // That backup is for a recipient, who has the successor.
	}
	return c.wasCurrentFor(b.finished)
}

// wasCurrentFor reports whether a backup that was finished at some time may have been begun before the copy had its successor.
func (c outdatedCopy) wasCurrentFor(finished time.Time) bool {
	replaced, err := os.Stat(c.successor.Path)
	return err != nil || finished.Before(replaced.ModTime().Add(longestBackup))
}

// labelledFile is what the first bytes of a file in the backup directory tell. They need no key, and are cheap to read each minute.
type labelledFile struct {
	finished     time.Time
	dataKey      string
	isUnreadable bool // such as a backup that belongs to root
}

func (m *Maker) labelsInDir() (all []labelledFile, err error) {
	files, err := m.filesInDir()
	for _, info := range files {
		label, err := envelope.ReadLabel(filepath.Join(m.Plan.Dir, info.Name()))
		all = append(all, labelledFile{finished: info.ModTime(), dataKey: label.DataKey, isUnreadable: err != nil})
	}
	return all, err
}

// sharesKeyWith reports whether a file is, or may be, a backup under the data key of the copy.
func (c outdatedCopy) sharesKeyWith(f labelledFile) bool {
	return f.dataKey == c.Seal || f.isUnreadable && c.Seal != envelope.Unencrypted && c.wasCurrentFor(f.finished)
}
