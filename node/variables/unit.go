package variables

import (
	"io/fs"
	"os"
	"path"
	"strings"
)

// unitFiles are the places of Coffer's unit below the root of a machine. Systemd takes the first that exists.
var unitFiles = []string{"etc/systemd/system/coffer.service", "usr/lib/systemd/system/coffer.service", "lib/systemd/system/coffer.service"}

// dropIns holds what systemctl edit adds to the unit.
const dropIns = "etc/systemd/system/coffer.service.d"

// ReadBySystemd reports whether the machine has a coffer.service which names this file as an EnvironmentFile.
// A unit that cannot be read names none.
func (f *File) ReadBySystemd(root fs.FS) bool {
	ours, err := os.Stat(f.Path)
	if err != nil {
		return false
	}
	for _, name := range environmentFiles(unitText(root)) {
		theirs, err := fs.Stat(root, strings.TrimPrefix(path.Clean(name), "/"))
		if err == nil && os.SameFile(ours, theirs) {
			return true
		}
	}
	return false
}

// unitText returns the unit, followed by its drop-ins in the order in which they apply.
func unitText(root fs.FS) string {
	var parts []string
	for _, name := range unitFiles {
		text, err := fs.ReadFile(root, name)
		if err == nil {
			parts = append(parts, string(text))
			break
		}
	}
	additions, _ := fs.ReadDir(root, dropIns) // Most machines have none.
	for _, addition := range additions {
		text, err := fs.ReadFile(root, path.Join(dropIns, addition.Name()))
		if err == nil && path.Ext(addition.Name()) == ".conf" {
			parts = append(parts, string(text))
		}
	}
	return strings.Join(parts, "\n")
}

// environmentFiles lists the paths of EnvironmentFile=. An empty one withdraws those before it.
func environmentFiles(unit string) (names []string) {
	for line := range strings.Lines(unit) {
		key, name, _ := strings.Cut(line, "=")
		name = strings.TrimSpace(name)
		switch {
		case strings.TrimSpace(key) != "EnvironmentFile":
		case name == "":
			names = nil
		default:
			names = append(names, strings.TrimPrefix(name, "-"))
		}
	}
	return names
}
