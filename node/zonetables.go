package node

import (
	"os"
	"path/filepath"
	"slices"

	"coffer/fsm/settings"
)

// zoneDirs are where Go looks for the machine's zone tables before it takes those in the program.
var zoneDirs = []string{"/usr/share/zoneinfo", "/usr/share/lib/zoneinfo", "/usr/lib/locale/TZ", "/etc/zoneinfo"}

// findZoneTables warns if the configured zone is known only from the tables in the program, which no update
// of the machine renews. UTC needs no table. ZONEINFO names tables of the operator's own.
func (r *Review) findZoneTables(zone string, dirs []string) {
	if zone == "" || zone == "UTC" || os.Getenv("ZONEINFO") != "" {
		return
	}
	hasZone := func(dir string) bool {
		_, err := os.Stat(filepath.Join(dir, zone))
		return err == nil
	}
	if !slices.ContainsFunc(dirs, hasZone) {
		r.Lacks = append(r.Lacks, "this machine has no table for the zone of "+settings.Timezone.Name+", and those in the program grow old: install tzdata")
	}
}
