package repair

import (
	"fmt"

	"coffer/node/datadir"
	"coffer/node/offline"
	"coffer/store/visible"
)

// advice names the commands that are left, with the smallest loss first. Only a person may choose a loss.
func (r *repair) advice() error {
	var ways []string
	add := func(applies bool, format string, values ...any) {
		if applies {
			ways = append(ways, fmt.Sprintf(format, values...))
		}
	}
	dir := r.Dir.Path
	hasLog := r.log.Broken == nil && r.oldestUsable() <= r.log.Last
	add(!hasLog, "the node's log is too damaged to be replayed on top of a backup")
	add(hasLog, "if you have a backup that was made at log entry %d or later (see coffer backup inspect), run coffer repair --from BACKUP --data-dir %s, which loses nothing", r.oldestUsable(), dir)
	add(hasLog && r.hasLogSinceRestore(), "the backup that this node was restored from also works for coffer repair --from")
	add(len(r.voters) > 0, "if most voting nodes are damaged but one is intact, run coffer recover on the intact node to continue with its data")
	add(r.Dir.Has(datadir.StateFile), "coffer backup salvage FILE --data-dir %s makes a backup of state.db if that file is intact, and otherwise copies what is still readable", dir)
	const restore = "coffer backup restore BACKUP --take-over --data-dir NEW_DIR creates a new node, but loses every log entry written after the backup"
	add(hasLog, restore+", up to entry %d", r.log.Last)
	add(!hasLog, restore)
	return visible.ErrorOfLines(ways...)
}

func (r *repair) hasLogSinceRestore() bool {
	_, index := offline.RestoredFrom(r.Dir.Identity)
	return index > 0 && r.oldestUsable() == index+1
}
