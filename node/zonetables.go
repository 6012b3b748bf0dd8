package node

import (
	"os"
	"path/filepath"
	"slices"

	"coffer/fsm/settings"
)

// zoneDirs are the directories where Go looks for the machine's time zone database before it falls back to the embedded
// copy.
var zoneDirs = []string{"/usr/share/zoneinfo", "/usr/share/lib/zoneinfo", "/usr/lib/locale/TZ", "/etc/zoneinfo"}

// findZoneTables warns if the configured time zone is available only from the copy embedded in the program, which updates of
// the operating system do not refresh. It does not warn for UTC, which needs no table, or if the operator supplies tables
// through ZONEINFO.
func (r *Review) findZoneTables(zone string, dirs []string) {
	if zone == "" || zone == "UTC" || os.Getenv("ZONEINFO") != "" {
		return
	}
	hasZone := func(dir string) bool {
		_, err := os.Stat(filepath.Join(dir, zone))
		return err == nil
	}
	if !slices.ContainsFunc(dirs, hasZone) {
		r.Lacks = append(r.Lacks, "this machine has no time zone data for "+settings.Timezone.Name+
			", so Coffer uses its built-in copy, which can become outdated: install the package tzdata")
	}
}
