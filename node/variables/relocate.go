package variables

import (
	"os"
	"path/filepath"
	"strings"
)

// The variable that names a folder of coffer setup, and the file by which such a folder is known.
const (
	SetupVariable = "COFFER_SETUP_DIR"
	SetupFile     = "setup.json"
)

// relocate lets a folder of coffer setup work where it lies. Its configuration names /etc/coffer, because systemd
// reads that file without telling the node where it was. Read from another folder, those paths stand for that one.
func (f *File) relocate() {
	home := f.Value(SetupVariable)
	folder, err := filepath.Abs(filepath.Dir(f.Path))
	if home == "" || err != nil {
		return
	}
	_, err = os.Stat(filepath.Join(folder, SetupFile))
	if err != nil {
		return // The file was copied alone, or is a pipe.
	}
	for i, e := range f.Entries {
		name, isBelow := strings.CutPrefix(e.Value+"/", home+"/")
		if isBelow {
			f.Entries[i].Value = filepath.Join(folder, name)
		}
	}
}
