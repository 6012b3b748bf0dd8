package backup

import (
	"os"
	"path/filepath"

	"coffer/node/envelope"
)

// PlainBackups returns the names of the unencrypted backups in the backup directory of a node that encrypts its own.
// It leaves out what it cannot read, because Check reports a directory that does not work.
func (m *Maker) PlainBackups() (names []string) {
	seal, err := m.scheduledSeal()
	if m.Plan.Dir == "" || !m.IsProduction || err != nil || seal.Name() == envelope.Unencrypted {
		return nil
	}
	entries, _ := os.ReadDir(m.Plan.Dir)
	for _, e := range entries {
		if !e.Type().IsRegular() || filepath.Ext(e.Name()) != ".coffer" {
			continue
		}
		label, err := envelope.ReadLabel(filepath.Join(m.Plan.Dir, e.Name()))
		if err == nil && !label.Encrypted {
			names = append(names, e.Name())
		}
	}
	return names
}
